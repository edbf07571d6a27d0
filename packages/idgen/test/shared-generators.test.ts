import { warnings } from '@lockstep/testing/warnings'
import { expect, test } from 'vitest'
import { isUlid, ulid, uuidFields, uuidv4, uuidv7 } from '../src/index.ts'

test.each([
  { make: uuidv4, isOne: (id: string) => uuidFields(id).version === 4, isOrdered: false },
  { make: uuidv7, isOne: (id: string) => uuidFields(id).version === 7, isOrdered: true },
  { make: ulid, isOne: isUlid, isOrdered: true },
])(
  '$make.name gives different ids of its kind; in order: $isOrdered',
  ({ make, isOne, isOrdered }) => {
    const ids = Array.from({ length: 1000 }, make)
    expect(new Set(ids.filter(isOne)).size).toBe(1000)
    expect(ids.join() === ids.toSorted().join()).toBe(isOrdered)
  },
)

test('the arguments of a callback cause no warning', () => {
  const heard = warnings()
  for (const make of [uuidv4, uuidv7, ulid]) expect([1, { rng: 1 }, null].map(make)).toHaveLength(3)
  expect(heard).toEqual([])
})

test.each([
  { make: uuidv7, given: [{ msecs: 0 }], ignored: 'msecs' },
  { make: uuidv7, given: [{ seq: 1 }], ignored: 'seq' },
  { make: uuidv4, given: [{ random: new Uint8Array(16) }], ignored: 'random' },
  { make: uuidv4, given: [undefined, new Uint8Array(16)], ignored: 'buffer' },
  { make: ulid, given: [1_469_918_176_385], ignored: 'seed time' },
  { make: ulid, given: [undefined, Math.random], ignored: 'random source' },
])('$make.name warns once that it ignores $ignored', ({ make, given, ignored }) => {
  const heard = warnings()
  expect(Reflect.apply(make, undefined, given)).not.toBe(Reflect.apply(make, undefined, given))
  expect(heard).toEqual([expect.stringContaining(ignored)])
})
