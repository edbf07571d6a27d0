import { expect, test } from 'vitest'
import { labs, tracedAreas } from '../../src/areas.ts'
import { LessonSearch } from '../../src/search/lesson-search.ts'
import { syllabus, variants } from './syllabus.ts'

const areas = [...labs, ...tracedAreas]
const search = new LessonSearch(areas)

function firstThree(term) {
  return search
    .find(term)
    .slice(0, 3)
    .map(({ experiment }) => experiment)
}

test.for([
  ['topic of the syllabus', syllabus],
  ['other spelling', variants],
])('each %s finds its lesson among the first three', ([, rows]) => {
  const missed = rows.flatMap(([lessons, ...terms]) =>
    terms
      .filter((term) => !firstThree(term).some((id) => lessons.split(' ').includes(id)))
      .map((term) => `${term}: ${firstThree(term).join(' ')}, not ${lessons}`),
  )
  expect(missed).toEqual([])
})

test('each topic of the map opens its lesson at its step', () => {
  const missed = areas.flatMap(({ experiments, words }) =>
    experiments.flatMap(({ id, steps }) =>
      [words.en, words.zh]
        .flatMap((area) => area.experiments[id].topics ?? [])
        .filter(({ name, step = steps[0].id }) => {
          const hit = search.find(name).find(({ experiment }) => experiment === id)
          return steps[hit?.step]?.id !== step
        })
        .map(({ name }) => `${id}: ${name}`),
    ),
  )
  expect(missed).toEqual([])
})

test.for(['', '   ', '.*', '(((', 'kubernetes operator', '量子纠缠', 'x'.repeat(100_000)])(
  'query %# finds nothing',
  (query) => {
    expect(search.find(query)).toEqual([])
  },
)
