import { warnings } from '@lockstep/testing/warnings'
import { expect, test } from 'vitest'
import { asRestored, joinTypes, splitTypes } from '../../src/core/typed-values.ts'

test('an instance becomes plain data, with a warning if its copy could mislead', () => {
  class Reply {
    rows = [1n]
    addRow() {}
  }
  class Price {
    cents = 5
    valueOf() {
      return this.cents
    }
  }
  class Basket {
    items = 1
    get total(): never {
      throw new Error('no getter runs')
    }
  }
  const heard = warnings()
  const given = [new Reply(), new Price(), new Basket(), new URL('file:///a')]
  expect(asRestored(given)).toStrictEqual([{ rows: [1n] }, { cents: 5 }, { items: 1 }, 'file:///a'])
  expect(heard).toEqual(['Price', 'Basket', 'URL'].map((name) => expect.stringContaining(name)))
})

const refuse = () => {
  throw new Error('no JSON')
}

test.each([
  ['hidden state', Promise.resolve()],
  ['too much text', 'x'.repeat(2 ** 20)],
  ['too many types', { ['x'.repeat(2 ** 23)]: undefined }],
  ['a failing toJSON', { toJSON: refuse }],
])('%s is refused', (_, value) => {
  expect(() => asRestored(value)).toThrow(expect.objectContaining({ code: 'invalid-option' }))
})

test('values that were accepted one by one can be stored together', () => {
  let deep: unknown = 1
  for (let depth = 0; depth < 500; depth++) deep = [deep]
  expect(splitTypes({ part: { step: asRestored(deep) } })).toEqual([{ part: { step: deep } }, {}])
})

test('a type of a later release is refused', () => {
  expect(() => joinTypes({ input: 1 }, JSON.parse('{"input":{"is":"instant"}}'))).toThrow(
    expect.objectContaining({ code: 'log-unreadable' }),
  )
})
