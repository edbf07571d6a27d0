import { expect, test } from 'vitest'
import { mergedRow } from '../../src/at/merged-row.ts'

const roles = ['plain', 'plain', 'automatic', 'conditional', 'linked', 'linked'] as const

// Each digit is the value of one column. The row began as 000000.
test.each([
  ['another column stays', '100000', '120000', '020000'],
  ['the same column is a dirty write', '100000', '200000', undefined],
  ['a change may have been set back', '100000', '020000', '020000'],
  ['a change that was set back in part is a dirty write', '110000', '010000', undefined],
  ["the other writer's times stay", '101100', '122200', '022200'],
  ['of equal times, only the conditional one is restored', '101100', '121100', '021000'],
  ['linked columns count as one', '000010', '000012', undefined],
  ['linked columns that the update has not changed stay', '100000', '100022', '000022'],
  ['an image that is cut off is refused', '100000', '1', undefined],
])('%s', (_, after, now, merged) => {
  const versions = { before: roles.map(() => '0'), after: after.split(''), now: now.split('') }
  expect(mergedRow(versions, roles)?.join('')).toBe(merged)
})
