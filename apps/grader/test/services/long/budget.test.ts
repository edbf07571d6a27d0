import { expect, onTestFinished, test, vi } from 'vitest'
import { Program } from '../../../src/answer/program.ts'
import { grade } from '../../../src/grading/grade.ts'
import { gradeInThread } from '../../../src/grading/in-thread.ts'
import { defaultBudget } from '../../../src/grading/report.ts'
import { answers } from '../../answers.ts'
import { challengeOf, graded } from '../../graded.ts'
import { type Answer, edited } from '../edited.ts'
import { searched } from '../extended-cases.ts'
import { nearMisses } from '../near-misses.ts'
import { carelessKeys } from '../rare-failures.ts'

const seeds = process.env['LOCKSTEP_LONG'] === '1' ? 200 : 4

const isOfRule = ([id]: Answer) => challengeOf(id).isRule === true

/** Each reading of the clock finds that an hour has passed. */
function slowMachine(): void {
  let nowMs = performance.now()
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 3_600_000))
  onTestFinished(() => clock.mockRestore())
}

test.for(carelessKeys.filter(isOfRule))(
  'on a slow machine, the usual search of %s finds that it %s',
  async (answer) => {
    slowMachine()
    for (let seed = 1; seed <= seeds; seed++)
      expect([seed, (await searched(answer, seed, defaultBudget(true))).result]).toEqual([
        seed,
        'unsafe',
      ])
  },
)

test('all other wrong rules fail the table of inputs, which needs neither a seed nor time', () => {
  const wrong = answers.flatMap(({ id, tempting, trivial, others }) =>
    [tempting, trivial, ...others].map(({ code }): Answer => [id, 'is wrong', code]),
  )
  const missed = [...wrong, ...nearMisses].filter(isOfRule).filter(([id, , code]) =>
    challengeOf(id)
      .callsOf(new Program(code))
      .every(({ goal }) => !goal),
  )
  expect(missed).toEqual([])
})

test('a right rule gets all its steps on a slow machine', async () => {
  slowMachine()
  const challenge = challengeOf('tx-at-undo')
  const program = new Program(challenge.solution)
  const { result, tried } = await grade(challenge, program, 1, undefined, defaultBudget(true))
  expect(result).toBe('passed')
  expect(tried.extended?.steps).toBeGreaterThanOrEqual(20_000)
})

test('a server that keeps only its last 300 clients is told whom it forgot', async () => {
  const [id, , code] = edited(
    'at-most-once',
    'forgets',
    '{ ...last, [client]',
    '{ ...Object.fromEntries(Object.entries(last).slice(-299)), [client]',
  )
  const { result, why } = await graded(id, code, 0)
  expect([result, why?.en]).toEqual(['unsafe', expect.stringContaining('forgotten c1')])
})

test('a grader that runs out of memory says so, and keeps its counts', async () => {
  // The tokens of the table are below 11, or above 2 ** 50.
  const code = `const kept = []
export function mayPass(highest, token) {
  while (token > 1e6 && token < 2 ** 50) kept.push(new Array(1e6).fill(0.5))
  return token >= highest
}`
  const budget = defaultBudget(true)
  const { note, tried } = await gradeInThread({ id: 'lock-fence', code, firstSeed: 1, budget })
  expect([note?.fact.say, tried]).toMatchObject(['out-of-memory', { scenarios: 2, seeds: 12 }])
})
