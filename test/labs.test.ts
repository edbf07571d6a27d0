/** Every area has the same shape, which `docs/project/lessons.md` describes. */
import { posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import { testsOf } from './changed/affected.ts'
import { read, roomsIn } from './sources.ts'

/** The lab of a new area may begin with a few files. It takes the common layout when it has grown. */
const filesMax = 15
const filesOf = (folder: string) =>
  read(`${folder}/lab/**/*.ts`).map(({ path, source }) => ({
    path: path.slice(`${folder}/lab/`.length),
    source,
  }))
const areas = roomsIn('packages').filter(({ hasLab }) => hasLab)
const grown = areas.filter(({ folder }) => filesOf(folder).length > filesMax)
const isOfTopic = (path: string) => /^lessons\/[^/]+\//.test(path)

describe.for(grown)('the lab of $name', ({ folder, dependencies }) => {
  const files = filesOf(folder)
  const paths = files.map(({ path }) => path)

  test('has the common layout', () => {
    const simulated = [
      'checks/judges.ts',
      'display/portraits.ts',
      'display/reports.ts',
      'display/views.ts',
      'display/words/english.ts',
      'model/flaws.ts',
      'model/work.ts',
      'review/questions.ts',
    ]
    expect(paths).toEqual(
      expect.arrayContaining([
        'lab.ts',
        'lessons/experiments.ts',
        'lessons/words.ts',
        ...(dependencies.includes('sim') ? simulated : []),
      ]),
    )
    const known = /^(model|checks|display|lessons|review)\/|(^|\/)(lab|groups?|deprecated)\.ts$/
    expect(paths.filter((path) => !known.test(path))).toEqual([])
    expect(read(`${folder}/src/lab/**/*.ts`)).toEqual([])
  })

  test("has each topic's lessons in a folder, with texts that the compiler ties to them", () => {
    const topics = new Set(paths.filter(isOfTopic).map((path) => posix.dirname(path)))
    const needed = [...topics].flatMap((topic) =>
      ['lessons', 'en', 'zh'].map((name) => `${topic}/${name}.ts`),
    )
    expect(needed.filter((path) => !paths.includes(path))).toEqual([])
    const untied = files.filter(
      ({ path, source }) =>
        isOfTopic(path) &&
        /\/(en|zh|code)\.ts$/.test(path) &&
        /^export const (?!\w+: WordsFor<typeof topic>|(java|typescript): CodeFor<typeof topic\b)/m.test(
          source,
        ),
    )
    expect(untied.map(({ path }) => path)).toEqual([])
  })
})

// An edit of a topic reruns no other library's tests, and of its own area's only those of `testsOf`.
describe.for(areas)('the topics of $name', ({ folder }) => {
  test('are imported by neither the model, the checks nor the display', () => {
    const users = filesOf(folder).filter(
      ({ path, source }) =>
        /^(model|checks|display)\//.test(path) && /\/lessons\/[\w-]+\/[\w-]+\.ts'/.test(source),
    )
    expect(users.map(({ path }) => path)).toEqual([])
  })

  test('are read only by the tests that their edit reruns', () => {
    const rerun = testsOf(folder, [`${folder}/lab/lessons/topic/en.ts`])
    const readers = read(`${folder}/test/**/*.ts`).filter(
      ({ path, source }) =>
        !rerun.some((start) => path.startsWith(start)) &&
        /\bexperiments\b|\/lessons\/[\w-]+\/|[{,]lab[,}]/.test(source),
    )
    expect(readers.map(({ path }) => path)).toEqual([])
  })
})
