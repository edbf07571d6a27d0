import { sqlDriver } from '@lockstep/drivers'
import { withOverflow } from '@lockstep/drivers/internal'
import { enableTransactionTracking } from '@lockstep/process/internal'
import { fakePool } from '@lockstep/testing/fake-pool'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { resourceDrivers } from '../../src/core/resource-drivers.ts'
import { Barrier, type Fences } from '../../src/index.ts'
import { shareWithBarriers } from '../../src/saga/barrier-scope.ts'

beforeEach(() => {
  enableTransactionTracking()
  vi.useFakeTimers()
})
afterEach(() => void vi.useRealTimers())

const pass = () => vi.advanceTimersByTimeAsync(2_000)

/** A barrier whose fences store nothing, but hold a connection during each change. */
function barrierOn(size: number) {
  const { pool, pools } = fakePool(size)
  const driver = sqlDriver(pool)
  const fences: Fences<undefined> = {
    async change(_key, _timeoutMs, work) {
      const connection = await driver.connect()
      const changing = work(undefined, { state: 'trying', calls: [] })
      return (await changing.finally(() => connection.release())).value
    },
    read: async () => undefined,
    trying: async () => [],
  }
  resourceDrivers.set(fences, driver)
  return { barrier: new Barrier(fences), driver, extras: async () => pools.size - 1 }
}

test('on a pool of one, a barrier that is not nested waits for its turn', async () => {
  const { barrier, extras } = barrierOn(1)
  const first = barrier.run('a', async () => void (await pass()))
  expect(await barrier.run('b', extras)).toBe(0)
  await first
})

test('a barrier within barriers that fill the pool gets an extra connection', async () => {
  const { barrier, extras } = barrierOn(2)
  const nested = barrier.run('a', () => barrier.run('b', () => barrier.run('c', extras)))
  await pass()
  expect(await nested).toBe(1)
})

test("a barrier does not wait for the slot of one that waits for its caller's connection", async () => {
  const { barrier, driver, extras } = barrierOn(2)
  shareWithBarriers(driver)
  const held = await driver.connect()
  const { promise: isFull, resolve } = Promise.withResolvers<void>()
  const unrelated = isFull.then(() => barrier.run('a', async () => 'done'))
  await withOverflow(driver, async () => {
    const connection = await driver.connect()
    resolve()
    await pass()
    const nested = barrier.run('b', extras)
    await pass()
    expect(await nested).toBe(1)
    connection.release()
  })
  expect(await unrelated).toBe('done')
  held.release()
})
