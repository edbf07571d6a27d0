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
