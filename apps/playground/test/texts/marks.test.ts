import { hostMarks } from '@lockstep/host'
import { expect, test } from 'vitest'
import { labs } from '../../src/areas.ts'
import { wordsIn } from '../../src/session/cards.ts'

test.each(labs)('every mark of $name has a Chinese name', (lab) => {
  const { translations = {} } = wordsIn('zh', [lab], [])
  const ofLessons = lab.experiments.flatMap(({ marks = [] }) => marks)
  const english = [...lab.marks, ...ofLessons, ...hostMarks].filter(
    (mark) => !/\p{Script=Han}/u.test(translations[`mark.${mark}`] ?? ''),
  )
  expect(english).toEqual([])
})
