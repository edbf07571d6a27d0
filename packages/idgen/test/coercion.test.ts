import { DatabaseSync } from 'node:sqlite'
import { expect, test } from 'vitest'
import {
  DatabaseSequence,
  SnowflakeLayout,
  snowflakeForms,
  SqlSegmentStore,
  ulidBytes,
  ulidText,
  uuidBytes,
  uuidText,
} from '../src/index.ts'

const rounded = JSON.parse('2137116354182909953') as never
const readers = [
  ...Object.values(snowflakeForms).flatMap((form) => [
    (id: never) => form.read(id),
    (id: never) => form.write(id),
  ]),
  (id: never) => new SnowflakeLayout().fieldsOf(id),
  ulidBytes,
  ulidText,
  uuidBytes,
  uuidText,
]

test.for([
  rounded,
  1.5,
  -1n,
  2n ** 64n + 5n,
  [['7']],
  new Uint16Array(8),
  new Uint16Array(16),
  'sixteen letters!',
])('%s is converted to no id', (value) => {
  for (const read of readers)
    expect(() => read(value as never)).toThrow(expect.objectContaining({ code: 'not-an-id' }))
})

test.for([77, '77', 77n])('the exact id %o is accepted in every type', (value) => {
  const { bigint, decimal } = snowflakeForms
  expect([bigint.read(value as never), decimal.read(value as never)]).toEqual([77n, 77n])
  for (const form of Object.values(snowflakeForms))
    expect(form.write(value as never)).toEqual(form.write(77n))
})

test('a counter does not start at a rounded number', async () => {
  const database = new DatabaseSync(':memory:')
  const refused = { code: 'invalid-option' }
  await expect(
    new SqlSegmentStore({ database }).create('a', { step: 1, start: rounded }),
  ).rejects.toMatchObject(refused)
  await expect(
    new DatabaseSequence({ database, name: 'a' }).create({ highest: rounded }),
  ).rejects.toMatchObject(refused)
})
