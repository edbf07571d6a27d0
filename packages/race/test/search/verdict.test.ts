import { expect, test } from 'vitest'
import { verdictOf } from '../../src/search/verdict.ts'

const codes = ['time-limit', 'left-plan', 'stuck', 'not-replayed', 'unseen-traffic'] as const
const doubts = codes.map((code) => ({ code, detail: '1' }))
const someDoubts = [...doubts.map((one) => [one]), doubts]

test('only a search without any doubt has found nothing', () => {
  expect(verdictOf(false, [])).toBe('nothing-found')
  for (const some of someDoubts) expect(verdictOf(false, some)).toBe('undecided')
})

test('no doubt hides a violation', () => {
  for (const some of [[], ...someDoubts]) expect(verdictOf(true, some)).toBe('violated')
})
