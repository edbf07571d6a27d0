import { expect, test } from 'vitest'
import { isSameApartFromClock } from '../../src/run/times.ts'

const at = (time: string): number => Date.parse(`2026-03-01T${time}Z`)
const spanAt = (time: string) => ({ from: at(time), to: at(time) + 500 })

/** Compares the stamps of two runs of one search, at 12:00:50 and at 12:01:10. */
function areSame(first: string, second: string): boolean {
  const search = { searchBeganAt: at('12:00:45'), setup: spanAt('12:00:46') }
  return isSameApartFromClock(
    { value: `2026-03-01 ${first}`, timing: { ...search, run: spanAt('12:00:50') } },
    { value: `2026-03-01 ${second}`, timing: { ...search, run: spanAt('12:01:10') } },
    false,
  )
}

test.for([
  ['12:00:50', '12:01:10'],
  ['12:00', '12:01'],
] as const)("the stamps %s and %s are equal across a minute's end", ([first, second]) => {
  expect(areSame(first, second)).toBe(true)
})

test.for([
  ['12:00:00', '12:01:00'],
  ['12:00', '12:05'],
] as const)('the times %s and %s are not both stamps of the search', ([first, second]) => {
  expect(areSame(first, second)).toBe(false)
})
