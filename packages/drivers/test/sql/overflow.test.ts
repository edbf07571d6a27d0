import {
  enableTransactionTracking,
  transactionVariables,
  withoutTransactions,
} from '@lockstep/process/internal'
import { fakePool } from '@lockstep/testing/fake-pool'
import { warnings } from '@lockstep/testing/warnings'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { sqlDriver } from '../../src/index.ts'
import { holderOf, isNestedWork, markAsProxyOf, withOverflow } from '../../src/internal.ts'

beforeEach(() => {
  enableTransactionTracking()
  vi.useFakeTimers()
})
afterEach(() => void vi.useRealTimers())

const pass = () => vi.advanceTimersByTimeAsync(2_000)

function poolOf(max: number) {
  const { pool, pools } = fakePool(max)
  const driver = sqlDriver(pool)
  /** Holds a connection during the work. */
  const transaction = <Value>(work: () => Promise<Value>) =>
    withOverflow(pool, async () => {
      const connection = await driver.connect()
      return await work().finally(() => connection.release())
    })
  return { pool, pools, driver, transaction, extras: async () => pools.size - 1 }
}

test('on a pool of one, each depth gets an extra connection with a warning, which is closed afterwards', async () => {
  const heard = warnings()
  const { transaction, extras } = poolOf(1)
  const nested = transaction(() => transaction(() => transaction(extras)))
  await pass()
  expect(await nested).toBe(2)
  expect(await extras()).toBe(0)
  expect(heard).toEqual([expect.stringContaining('got an extra connection')])
})

test.for([2, 10])('callers that fill a pool of %i share one extra connection', async (size) => {
  const { driver, transaction, extras } = poolOf(size)
  const nested = () => transaction(extras)
  const statement = () => withOverflow(driver, () => driver.query('select 1'))
  const all = Array.from({ length: size }, () => transaction(() => statement().then(nested)))
  await pass()
  expect(Math.max(...(await Promise.all(all)))).toBe(1)
})

test('nested work opens no connection while the pool has one', async () => {
  const { transaction, extras } = poolOf(2)
  expect(await transaction(() => transaction(extras))).toBe(0)
})

type Pool = ReturnType<typeof poolOf>

test.for<[string, (pool: Pool, work: () => Promise<number>) => Promise<number>]>([
  ['that has no caller', (_, work) => work()],
  ['whose caller holds none', ({ pool }, work) => withOverflow(pool, work)],
])('work %s waits for the connection of unrelated work', async ([, around]) => {
  const pool = poolOf(1)
  const unrelated = await pool.driver.connect()
  const waiting = around(pool, () => pool.transaction(pool.extras))
  await pass()
  unrelated.release()
  expect(await waiting).toBe(0)
})

test('work that its caller has left running waits for the holder further out', async () => {
  const { pool, transaction, extras } = poolOf(1)
  const { left } = await transaction(async () => {
    const started = await withOverflow(pool, async () => ({ left: transaction(extras) }))
    await pass()
    return started
  })
  expect(await left).toBe(0)
})

test('on a pool of one, background work such as a saga waits for its starter', async () => {
  const { transaction, extras } = poolOf(1)
  const { saga } = await transaction(async () => {
    const started = { saga: withoutTransactions(() => transaction(extras)) }
    await pass()
    return started
  })
  expect(await saga).toBe(0)
})

test('a connection that outlives nested work counts for its caller', async () => {
  const { pool, driver } = poolOf(1)
  const isHeld = () => withOverflow(pool, async () => holderOf(driver)?.hasHoldingCaller)
  await withOverflow(pool, async () => {
    const joined = await withOverflow(pool, () => driver.connect())
    expect(await isHeld()).toBe(true)
    joined.release()
    expect(await isHeld()).toBe(false)
  })
})

test('work is deeper than each of its remote callers, which keep their connections', async () => {
  const { pool, driver, extras } = poolOf(2)
  const unrelated = await driver.connect()
  const requests = async () => {
    const earlier = []
    for (let count = 0; count < 4; count++) {
      const holder = await withOverflow(pool, () => driver.connect().then(() => holderOf(driver)), [
        ...earlier,
      ])
      if (holder !== undefined) earlier.push(holder)
    }
    return await extras()
  }
  const opened = requests()
  await pass()
  expect(await opened).toBe(3)
  unrelated.release()
})

test('only nested work is exempt from permits, and it sees the real size of the pool', async () => {
  const { pool, driver } = poolOf(3)
  const seen = async () => [isNestedWork(driver), driver.connectionsMax]
  expect(await withOverflow(pool, seen)).toEqual([false, 3])
  expect(await withOverflow(pool, () => withOverflow(pool, seen))).toEqual([true, 3])
})

test("no extra connection replaces a proxy's branch", async () => {
  const { pool } = poolOf(1)
  const proxy = sqlDriver(markAsProxyOf(pool, poolOf(1).pool))
  const isCovered = () => holderOf(proxy) !== undefined
  const transaction = { id: 'any', isOpen: true, veto: () => () => undefined }
  const found = await withOverflow(pool, async () => [
    isCovered(),
    transactionVariables()?.global.run(transaction, isCovered),
  ])
  expect(found).toEqual([true, false])
})
