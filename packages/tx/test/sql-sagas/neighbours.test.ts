/** Sagas beside the transaction of their starter, and beside the other engine. */
import { AsyncLocalStorage } from 'node:async_hooks'
import { DatabaseSync } from 'node:sqlite'
import { Transactions } from '@lockstep/framework/transactions'
import { systemClock } from '@lockstep/process'
import { temporaryDirectory } from '@lockstep/servers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Saga, Sagas } from '../../src/index.ts'
import { openSagaStore } from '../../src/node/index.ts'
import { SqlSagas } from '../../src/sql-sagas/index.ts'

async function enginesOf(run) {
  const directory = await temporaryDirectory('sagas')
  const saga = Saga.named('order').step('ship', { run })
  const options = { name: 'shop', sagas: [saga] }
  const inFiles = new Sagas({ ...options, store: await openSagaStore(directory.path) })
  const inSql = await SqlSagas.open({ ...options, database: new DatabaseSync(':memory:') })
  onTestFinished(() => Promise.all([inFiles.close(), inSql.close()]).then(() => directory.remove()))
  return { saga, inFiles, inSql }
}

test("a step is in none of its starter's transactions, and a durable one in none of its contexts", async () => {
  const end = async () => undefined
  const transactions = new Transactions({
    begin: async () => "starter's",
    commit: end,
    rollback: end,
  })
  const request = new AsyncLocalStorage()
  const { saga, inFiles, inSql } = await enginesOf(() => [
    transactions.current() ?? null,
    request.getStore() ?? null,
  ])
  const seenBy = async (engine) =>
    (await request.run('request', () => transactions.run(() => engine.run(saga, null)))).results
      .ship
  expect([await seenBy(inFiles), await seenBy(inSql)]).toEqual([
    [null, 'request'],
    [null, null],
  ])
})

test('two engines with one name each answer for their own sagas', async () => {
  const { saga, inFiles, inSql } = await enginesOf(({ key }) => key)
  const keys = [
    (await inFiles.run(saga, null)).results.ship,
    (await inSql.run(saga, null)).results.ship,
  ]
  expect(keys.map((key) => inFiles.hasEnded(key))).toEqual([true, false])
  expect(await Promise.all(keys.map((key) => inSql.hasEnded(key)))).toEqual([false, true])
})

test('engines with one name and different stores answer only for their own sagas', async () => {
  const [one, other] = [await enginesOf(({ key }) => key), await enginesOf(({ key }) => key)]
  for (const kind of ['inFiles', 'inSql']) {
    const key = (await one[kind].run(one.saga, null)).results.ship
    expect([await one[kind].hasEnded(key), await other[kind].hasEnded(key)]).toEqual([true, false])
  }
})

test('a store answers for its sagas after a restart, and for those that name no store', async () => {
  const directory = await temporaryDirectory('sagas')
  onTestFinished(() => directory.remove())
  const saga = Saga.named('order').step('ship', { run: ({ key }) => key })
  const options = { name: 'shop', sagas: [saga] }
  const database = new DatabaseSync(':memory:')
  const earlier = ['lockstep/shop/0123456789ab/1/ship', 'lockstep/shop/0123456789/1/ship']
  const answersOf = async (open) => {
    const first = await open()
    const key = (await first.run(saga, null)).results.ship
    await first.close()
    await using second = await open()
    return await Promise.all([key, ...earlier].map((one) => second.hasEnded(one)))
  }
  const inFiles = async () => new Sagas({ ...options, store: await openSagaStore(directory.path) })
  expect(await answersOf(inFiles)).toEqual([true, true, false])
  const inSql = () => SqlSagas.open({ ...options, database })
  expect(await answersOf(inSql)).toEqual([true, false, true])
})

test('a store with a malformed id is refused', () => {
  const store = { id: 'a/b_cd', newLife: () => 'a', append: () => undefined }
  expect(() => new Sagas({ name: 'shop', sagas: [], store })).toThrow('cannot be the id')
})

test('an engine renews its lease three times within its length, so that one late renewal costs no saga', async () => {
  const sleep = vi.spyOn(systemClock, 'sleep')
  onTestFinished(() => sleep.mockRestore())
  const database = new DatabaseSync(':memory:')
  const engine = await SqlSagas.open({ name: 'shop', sagas: [], database, leaseMs: 93_000 })
  onTestFinished(() => engine.close())
  await expect.poll(() => sleep.mock.calls.map(([ms]) => ms)).toContain(31_000)
})
