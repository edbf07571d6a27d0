import { expect, test } from 'vitest'
import { Snowflake } from '../../src/index.ts'

test('a worker id may be a text of digits', () => {
  const ids = new Snowflake({ worker: '3' })
  expect(ids.layout.fieldsOf(ids.nextSync()).workerId).toBe(3)
})

test.each(['', ' ', '0x3', 'pod-3', '1024', undefined])(
  'the worker id %j is refused by name',
  (worker) => {
    expect(() => new Snowflake({ worker: worker as string })).toThrow(
      new RegExp(`worker id must be .* not '?${worker}`),
    )
  },
)
