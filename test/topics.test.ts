import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { labs, tracedAreas } from '../apps/playground/src/areas.ts'
import { coreLessons } from '../apps/playground/src/course/course.ts'

const page = readFileSync(new URL('../docs/reference/topics.md', import.meta.url), 'utf8')
const linked = Array.from(page.matchAll(/\?experiment=([^)]+)/g), ([, id]) => id)

test('the index of topics links to every core lesson', () => {
  expect(coreLessons.filter((id) => !linked.includes(id))).toEqual([])
})

test('the index of topics links only to lessons that exist', () => {
  const ids = [...labs, ...tracedAreas].flatMap(({ experiments }) =>
    experiments.map(({ id }) => id),
  )
  expect(linked.filter((id) => !ids.includes(id))).toEqual([])
})
