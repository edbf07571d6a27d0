import { DatabaseSync } from 'node:sqlite'
import { type SqlConnection, sqlDriver } from '@lockstep/drivers'
import { SqlWorkerLeases } from '@lockstep/idgen'
import { LockError } from '@lockstep/lock'
import { systemClock } from '@lockstep/process'
import { enableTransactionTracking } from '@lockstep/process/internal'
import { fakePool } from '@lockstep/testing/fake-pool'
import { warnings } from '@lockstep/testing/warnings'
import { expect, onTestFinished, test, vi } from 'vitest'
import { JoinedOrGlobal } from '../src/joined-or-global.ts'
import { OnlyConnection } from '../src/only-connection.ts'

/** A service's transactions, each of which holds a connection. `pass` moves the clock. */
function serviceOn(size: number) {
  enableTransactionTracking()
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { pool, pools } = fakePool(size)
  const driver = sqlDriver(pool)
  const end = async (connection: SqlConnection) => connection.release()
  const manager = { begin: () => driver.connect(), commit: end, rollback: end }
  return {
    driver,
    transactions: new JoinedOrGlobal(manager, new OnlyConnection(pool)),
    extras: async () => pools.size - 1,
    pass: () => vi.advanceTimersByTimeAsync(2_000),
  }
}

test.for([2, 10])('%i callers that fill the pool each finish a requires-new', async (size) => {
  const { transactions, extras, pass } = serviceOn(size)
  const nested = () => transactions.run(extras, { propagation: 'requires-new' })
  const all = Array.from({ length: size }, () => transactions.run(nested))
  await pass()
  expect(Math.max(...(await Promise.all(all)))).toBe(1)
})

test('a transaction that comes back twice as a request gets an extra connection each time', async () => {
  const { driver, transactions, extras, pass } = serviceOn(2)
  const unrelated = await driver.connect()
  const turns = Array.from({ length: 3 }, () => Promise.withResolvers<void>())
  const counted = Promise.withResolvers<number>()
  const requests = turns.map(async ({ promise }, at) => {
    await promise
    await transactions.runIn({ id: 'one', mode: 'xa' }, async () => {
      const connection = await driver.connect()
      if (at === turns.length - 1) counted.resolve(await extras())
      turns[at + 1]?.resolve()
      await counted.promise
      connection.release()
    })
  })
  turns[0]?.resolve()
  await pass()
  expect(await counted.promise).toBe(2)
  await Promise.all(requests)
  unrelated.release()
})

test('on one connection, a timeout causes a warning only if another transaction has run', async () => {
  const heard = warnings()
  const { transactions } = serviceOn(1)
  const timeout = new LockError('timeout', 'others hold the lock')
  const timesOut = () =>
    expect(transactions.run(() => Promise.reject(timeout))).rejects.toBe(timeout)
  await timesOut()
  expect(heard).toEqual([])
  await Promise.all([timesOut(), transactions.run(() => undefined)])
  expect(heard).toEqual([expect.stringContaining('take the lock in the outermost method')])
})

test('the ids of an embedded database are reserved beyond a transaction of two minutes', async () => {
  const database = new DatabaseSync(':memory:')
  await new SqlWorkerLeases({ database }).create()
  const beforeMs = systemClock.wall()
  const ids = await new OnlyConnection(database as never).openIds({})
  onTestFinished(() => ids.close())
  await ids.next()
  const row = database.prepare('select max(mark_ms) as mark from lockstep_workers').get()
  expect(Number(row?.['mark'])).toBeGreaterThan(beforeMs + 120_000)
})
