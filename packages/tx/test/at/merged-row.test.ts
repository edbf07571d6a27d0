import { expect, test } from 'vitest'
import { mergedRow } from '../../src/at/merged-row.ts'

const roles = ['plain', 'plain', 'automatic', 'exact-time', 'counter', 'unmergeable'] as const

// Each character is the value of one column. The row began as 000000.
test.each([
  ['another column stays', '100000', '120000', '020000'],
  ['the same column is a dirty write', '100000', '200000', undefined],
  [
    'so is its old value, which may have been computed from the new one',
    '100000',
    '020000',
    undefined,
  ],
  ['a change that was set back in part is a dirty write', '110000', '010000', undefined],
  ["the other writer's times stay", '101100', '122200', '022200'],
  ['of equal times, only the exact one is restored', '101100', '121100', '021000'],
  ["a counter keeps only the other writer's updates", '100020', '120050', '020030'],
  ['a counter that is not a number is a dirty write', '100020', '1200x0', undefined],
  ['a change that a trigger has read is not merged', '000001', '020001', undefined],
  ["the other writer's change of such a column stays", '100000', '100002', '000002'],
  ['an image that is cut off is refused', '100000', '1', undefined],
])('%s', (_, after, now, merged) => {
  const versions = { before: roles.map(() => '0'), after: after.split(''), now: now.split('') }
  expect(mergedRow(versions, roles)?.join('')).toBe(merged)
})
