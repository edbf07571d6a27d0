import { expect } from 'vitest'

// `toMatchObject` takes a regular expression for an object without fields, which matches every text.
expect.addEqualityTesters([
  (actual: unknown, expected: unknown) =>
    expected instanceof RegExp && !(actual instanceof RegExp)
      ? typeof actual === 'string' && actual.search(expected) >= 0
      : undefined,
])
