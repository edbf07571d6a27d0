import { inspect } from 'node:util'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { copyOf, valueOf } from '../../src/core/stored-copy.ts'

const afterRestart = (value: unknown) => valueOf(JSON.parse(JSON.stringify(copyOf(value).copy)))

test('data is the same after a restart', () => {
  const bytes = fc.uint8Array()
  const data = fc.anything({
    key: fc.oneof(fc.string(), fc.constantFrom('__proto__', 'type', 'value', 'toJSON')),
    values: [
      fc.double(),
      fc.bigInt(),
      fc.string({ unit: 'binary' }),
      fc.date(),
      fc.boolean(),
      fc.constantFrom(null, undefined, -0),
      bytes,
      bytes.map((one) => Buffer.from(one)),
    ],
    maxDepth: 4,
    withMap: true,
    withSet: true,
  })
  const sorted = { depth: null, sorted: true, maxArrayLength: null }
  fc.assert(
    fc.property(data, (value) => {
      expect(inspect(afterRestart(value), sorted)).toBe(inspect(value, sorted))
    }),
  )
})

test('a replica of 0.3.0 finds the JSON that it would have stored itself', () => {
  const data = fc.anything({
    values: [fc.integer(), fc.string(), fc.constant(undefined)],
    withDate: true,
  })
  fc.assert(
    fc.property(data, (value) => {
      expect(JSON.stringify(copyOf(value).copy.value)).toBe(JSON.stringify(value))
    }),
  )
})

test('a cycle and hidden state are refused', () => {
  const cycle: unknown[] = []
  cycle.push(cycle)
  for (const value of [cycle, Promise.resolve(), /a/, new Float64Array(1), AbortSignal.abort()])
    expect(() => copyOf({ value })).toThrow('cannot be stored')
})

test('getters that lead back, or on for ever, are refused only when they are used', () => {
  class Money {
    cents = 5
    get same() {
      return this
    }
    get rounded() {
      return new Money()
    }
  }
  const copy = afterRestart(new Money()) as Money
  expect(copy.rounded.cents).toBe(5)
  expect(() => copy.same).toThrow('cannot be stored')
})
