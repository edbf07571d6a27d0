import { describe, expect, test } from 'vitest'
import { starterOf } from '../../../src/card.ts'
import { cards } from '../../../src/cards.ts'
import { readGraderMessage } from '../../../src/grading/report-schema.ts'
import { answers } from '../../answers.ts'
import { challengeOf, graded } from '../../graded.ts'

/** A right answer must pass whichever seeds it meets. */
const seeds = process.env['LOCKSTEP_LONG'] === '1' ? 3_000 : 4

test('every challenge but the blank one has its answers', () => {
  expect([...answers.map(({ id }) => id), 'blank']).toEqual(cards.map(({ id }) => id))
})

describe.for(answers)('$id', ({ id, unusual, tempting, trivial, others }) => {
  const challenge = challengeOf(id)

  test.for([
    ['the solution', challenge.solution],
    ['an unusual right answer', unusual],
  ])('%s passes', async ([, code = '']) => {
    const { result, verdict, note, found, tried } = await graded(id, code, seeds)
    expect({ result, verdict, note, found }).toEqual({ result: 'passed' })
    expect(tried.seeds).toBe(seeds)
  })

  test('a scenario catches the tempting answer, and the page gets its line, its call and its run', async () => {
    const report = await graded(id, tempting.code, 0)
    expect(report).toMatchObject({ result: tempting.result, verdict: { is: 'violated' } })
    expect(tempting.code.split('\n')[(report.note?.line ?? 0) - 1]).toMatch(/return|=>/)
    expect(report.recording?.rows.flatMap(({ step }) => step)).toContain(report.note?.step)
    const sent = JSON.stringify({ report })
    expect(readGraderMessage(sent)).toEqual(JSON.parse(sent))
  })

  test('the starter compiles, and does not pass', async () => {
    const { result } = await graded(id, starterOf(challenge, 'zh'), 0)
    expect(['unsafe', 'too-careful', 'no-progress']).toContain(result)
  })

  test.for([trivial, ...others])('wrong answer %# is $result', async ({ code, result }) => {
    const report = await graded(id, code, 0)
    expect(report.result).toBe(result)
    expect(challenge.goals.map((goal) => goal.id)).toContain(report.goal)
  })
})
