import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { temporaryDirectory } from '@lockstep/servers'
import { describe, expect, onTestFinished, test } from 'vitest'
import { Saga, Sagas } from '../../src/index.ts'
import { SqlSagas } from '../../src/sql-sagas/index.ts'
import { sqlSagasHold } from './cases.ts'

describe('in SQLite', () => {
  sqlSagasHold(() => new DatabaseSync(':memory:'), 10)
})

test('a path opens a file, which the next engine goes on with', async () => {
  const directory = await temporaryDirectory('sagas')
  onTestFinished(() => directory.remove())
  const saga = Saga.named<null>('order').waitFor('go')
  const options = { name: 'shop', sagas: [saga], database: join(directory.path, 'sagas.db') }
  const first = await SqlSagas.open(options)
  const id = await first.start(saga, null)
  const waiting = first.run(saga, null, { id }).catch((error: unknown) => error)
  await first.close()
  expect(await waiting).toMatchObject({ code: 'outcome-unknown', transaction: id })
  await expect(first.start(saga, null)).rejects.toMatchObject({ code: 'closed' })
  await using second = await SqlSagas.open(options)
  await second.signal(id, 'go', 1)
  expect((await second.result(id)).results).toEqual({ go: 1 })
})

test('a row that cannot be read is reported, and holds up no other saga', async () => {
  const database = new DatabaseSync(':memory:')
  const saga = Saga.named<null>('order').step('a', { run: async () => 1 })
  await using client = await SqlSagas.open({ name: 'shop', sagas: [saga], database, runningMax: 0 })
  for (const id of ['1', '2']) await client.start(saga, null, { id })
  database.exec("update lockstep_saga set progress = '{' where id = '1'")
  const errors: unknown[] = []
  const observer = { stalled: (error: unknown) => errors.push(error) }
  await using worker = await SqlSagas.open({
    name: 'shop',
    sagas: [saga],
    database,
    observer,
    pollMs: 5,
  })
  await worker.result('2')
  expect(errors[0]).toMatchObject({ code: 'log-unreadable' })
})

test('what cannot work is refused', async () => {
  const saga = Saga.named<null>('order').sleep('pause', { ms: 1 })
  const invalid = expect.objectContaining({ code: 'invalid-option' }) as Error
  const store = { newLife: () => 'a', append: () => undefined } as never
  expect(() => new Sagas({ name: 'shop', sagas: [saga], store })).toThrow('needs SqlSagas')
  expect(() => Saga.named('order').sleep('pause', { ms: Number.NaN })).toThrow(invalid)
  const twin = Saga.named<null>('order').sleep('pause', { ms: 2 })
  await expect(
    SqlSagas.open({ name: 'shop', sagas: [saga, twin], database: ':memory:' }),
  ).rejects.toThrow(invalid)
  await expect(
    SqlSagas.open({ name: 'shop', sagas: [], database: 'postgres://db' }),
  ).rejects.toThrow(invalid)
})
