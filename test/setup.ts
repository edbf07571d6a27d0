import { beforeEach, expect } from 'vitest'

// `toMatchObject` takes a regular expression for an object without fields, which matches every text.
expect.addEqualityTesters([
  (actual: unknown, expected: unknown) =>
    expected instanceof RegExp && !(actual instanceof RegExp)
      ? typeof actual === 'string' && actual.search(expected) >= 0
      : undefined,
])

beforeEach(({ task }) => {
  if (task.retry) throw new Error('A test that fails by chance is a bug, so no test may retry.')
})
