import { inspect } from 'node:util'
import fc from 'fast-check'
import { expect } from 'vitest'

const bytes = fc.uint8Array()

/** Any data that keeps its types, with keys and strings that resemble the stored types. */
export const typedData: fc.Arbitrary<unknown> = fc.anything({
  key: fc.oneof(
    fc.string(),
    fc.constantFrom('__proto__', 'type', 'types', 'value', 'toJSON', 'is', 'parts', 'result'),
  ),
  values: [
    fc.double(),
    fc.bigInt(),
    fc.string({ unit: 'binary' }),
    fc.date(),
    fc.boolean(),
    fc.constantFrom(
      null,
      undefined,
      -0,
      'date',
      '{"input":{"is":"date"}}',
      ',"result":"","result":',
    ),
    bytes,
    bytes.map((one) => Buffer.from(one)),
  ],
  maxDepth: 4,
  withMap: true,
  withSet: true,
})

export function expectSameData(actual: unknown, expected: unknown): void {
  const sorted = { depth: null, sorted: true, maxArrayLength: null }
  expect(inspect(actual, sorted)).toBe(inspect(expected, sorted))
}
