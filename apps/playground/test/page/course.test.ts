import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { labs, tracedAreas } from '../../src/areas.ts'
import { chapters, coreLessons, nextLesson } from '../../src/page/app/course.ts'
import { progressText, readProgress } from '../../src/page/app/progress-file.ts'
import { openQuestions, unlockedQuestions } from '../../src/page/review/question.ts'
import { questions, questionsAmong } from '../../src/page/review/questions.ts'
import { experimentCards, wordsIn } from '../../src/session/cards.ts'

const cards = experimentCards(labs, tracedAreas)
const all = Object.values(questions).flat()

describe('the course', () => {
  test('names each of its lessons once, and all of them exist', () => {
    const known = cards.map(({ id }) => id)
    expect(coreLessons.filter((id) => known.includes(id))).toEqual([...new Set(coreLessons)])
    expect(cards.flatMap(({ after }) => after).filter((id) => !known.includes(id))).toEqual([])
  })

  test('teaches what a pattern or Spring lesson builds on before that lesson', () => {
    const early = cards.filter(({ kind, id, after }) => {
      const before = coreLessons.slice(0, coreLessons.indexOf(id))
      return (
        kind === 'traced' && coreLessons.includes(id) && after.some((one) => !before.includes(one))
      )
    })
    expect(early.map(({ id }) => id)).toEqual([])
  })

  test('takes its optional lessons from groups that exist', () => {
    const groups = cards.map((card) =>
      card.kind === 'traced' ? `${card.area}.${card.group}` : card.area,
    )
    expect(groups).toEqual(expect.arrayContaining(chapters.flatMap((chapter) => chapter.groups)))
  })

  test('is completed by Continue from any progress, without a lesson twice', () => {
    fc.assert(
      fc.property(fc.shuffledSubarray([...coreLessons, 'raft-figure-8', 'gone']), (before) => {
        const finished = new Set(before)
        for (let id = nextLesson(finished); id !== undefined; id = nextLesson(finished)) {
          expect(finished.has(id)).toBe(false)
          finished.add(id)
        }
        expect(coreLessons.filter((id) => !finished.has(id))).toEqual([])
      }),
      { numRuns: 20 },
    )
  })

  test('continues after the core lesson that was finished last', () => {
    const finished = new Set(['lock-redlock', 'raft-election', 'raft-figure-8'])
    expect(nextLesson(finished)).toBe('raft-log-replication')
  })

  test.for(['en', 'zh'] as const)(
    'has lines for its sheets that need no run, in %s',
    (language) => {
      const { experiments } = wordsIn(language, labs, tracedAreas)
      const unfit = coreLessons.filter((id) => {
        const lines = experiments[id]?.remember ?? []
        return lines.length === 0 || /[{}]/.test(lines.join().replaceAll(/`[^`]*`/g, ''))
      })
      expect(unfit).toEqual([])
    },
  )
})

describe('the review', () => {
  test('links each question to a step that exists', () => {
    const lost = all.filter(
      ({ lesson, step }) =>
        !cards.some(({ id, steps }) => id === lesson && steps.some((one) => one.id === step)),
    )
    expect(lost.map(({ lesson, step }) => `${lesson} ${step}`)).toEqual([])
  })

  test('has ids that can be stored, and the same number of different choices in both languages', () => {
    expect(new Set(all.map(({ id }) => id).filter((id) => /^[a-z-]+$/.test(id))).size).toBe(
      all.length,
    )
    for (const { id, en, zh } of all) {
      expect([id, new Set(en.choices).size, new Set(zh.choices).size]).toEqual([id, 3, 3])
      expect(zh.ask + zh.why).toMatch(/\p{Script=Han}/u)
    }
  })

  test('asks about an optional lesson only once that is finished, or its question was missed', () => {
    const held = (finished: string[], wrong: string[]) => {
      const taught = unlockedQuestions(all, new Set(finished), new Set(wrong))
      return all.filter((question) => !taught.includes(question)).map(({ id }) => id)
    }
    expect(held([], [])).toEqual(['cycles', 'propagation', 'suspension'])
    expect(held(['framework-circle'], ['suspension'])).toEqual(['propagation'])
  })

  test('ignores the ids of questions that it does not have', () => {
    expect(questionsAmong(new Set(['gone', 'holder'])).map(({ id }) => id)).toEqual(['holder'])
  })

  test('asks the wrong answers first, then the new questions, and none that was right', () => {
    const [a, b, c, d] = questions.locks.map(({ id }) => id)
    const open = openQuestions(questions.locks.slice(0, 4), new Set([a]), new Set([d, 'gone', c]))
    expect(open.map(({ id }) => id)).toEqual([d, c, b])
  })
})

describe('a file of progress', () => {
  test('is read as it was written', () => {
    const ids = fc.array(fc.stringMatching(/^[\w:-]+$/))
    fc.assert(
      fc.property(fc.record({ finished: ids, right: ids, wrong: ids }), (progress) => {
        expect(readProgress(progressText(progress))).toEqual(progress)
      }),
    )
  })

  test.for([
    '',
    'null',
    '[]',
    '{"finished":[],"right":[],"wrong":[]}',
    '{"format":"lockstep-progress","finished":[1],"right":[],"wrong":[]}',
    '{"format":"lockstep-progress","finished":["a b"],"right":[],"wrong":[]}',
    '{"format":"lockstep-progress","finished":[]}',
  ])('is refused if it is %j', (text) => {
    expect(readProgress(text)).toBeUndefined()
  })
})
