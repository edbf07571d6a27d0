/**
 * Faults that other packages for locks in Redis have. Each test names who has the fault. The choice of
 * the database needs a real server, and is in `services/redis-locks.test.ts`.
 */
import { VirtualTime } from '@lockstep/testing/virtual-time'
import { beforeEach, describe, expect, test } from 'vitest'
import { RedisLockStore } from '../../src/redis/redis-lock-store.ts'
import { RedlockStore } from '../../src/redis/redlock/redlock-store.ts'
import { StoredLocks } from '../../src/core/stored-locks.ts'
import { VirtualBench } from '../virtual-bench.ts'
import { ShakyMaster } from './shaky-master.ts'

let time: VirtualTime
let masters: readonly ShakyMaster[]
let bench: VirtualBench

async function start(count: number): Promise<void> {
  time = new VirtualTime()
  masters = Array.from({ length: count }, () => new ShakyMaster(time, 0))
  const store =
    count === 1
      ? new RedisLockStore({ redis: masters[0] as ShakyMaster })
      : new RedlockStore({ masters, clock: time })
  bench = new VirtualBench(time, store)
  // New masters of Redlock give no lock at first.
  await bench.done(bench.client().using('first', { waitMs: 60_000 }, async () => undefined))
}

function setAll(change: Partial<Pick<ShakyMaster, 'mode' | 'delayMs' | 'asked'>>): void {
  for (const master of masters) Object.assign(master, change)
}

describe.each([1, 5])('on %i servers', (count) => {
  beforeEach(() => start(count))

  test('no lock is returned after its time (redlock 5, redis-semaphore, redlock-universal)', async () => {
    setAll({ delayMs: () => 400 })
    const late = bench.done(bench.client().acquire('r', { ttlMs: 500 }))
    await expect(late).rejects.toThrow('came after 800 ms')
  })

  test('the wait does not count against the time of a lock (node-redlock #166)', async () => {
    const first = await bench.done(bench.client().acquire('r'))
    const waiting = bench.client({ isSilent: true }).acquire('r', { ttlMs: 600 })
    await time.run(5_100)
    await bench.done(first.release())
    const lock = await bench.done(waiting)
    await time.run(300)
    expect(lock.isHeld()).toBe(true)
  })

  test('work keeps its result if the lock is gone at the release (redlock 5, node-redlock #168)', async () => {
    const working = bench.client().using('r', async (lock) => {
      for (const master of masters) master.forget()
      return lock
    })
    expect(await (await bench.done(working)).release()).toBe(false)
  })

  test('a loss is told after a third of the time and a round trip (all others: 80 % or later)', async () => {
    setAll({ delayMs: () => 5 })
    const lock = await bench.done(bench.client().acquire('r', { ttlMs: 3_000 }))
    for (const master of masters) master.forget()
    await time.run(1_000 + 10)
    expect(lock.signal.reason).toMatchObject({ code: 'lost' })
  })

  test.each([100, 500, 1_200])(
    'a lock of %i ms is extended thrice in its time (redlock-universal spins)',
    async (ttlMs) => {
      const lock = await bench.done(bench.client().acquire('r', { ttlMs }))
      setAll({ asked: 0 })
      await time.run(4 * ttlMs)
      expect([lock.isHeld(), masters[0]?.asked]).toEqual([true, 12])
    },
  )

  test('a lock without a connection ends in time, and rejects nothing unheard (redis-semaphore)', async () => {
    const lock = await bench.done(bench.client().acquire('r', { ttlMs: 1_000 }))
    setAll({ mode: 'refusing' })
    await time.run(1_000)
    expect([lock.isHeld(), lock.signal.aborted]).toEqual([false, true])
  })

  test('an extension does not bring an expired lock back (redis-semaphore #175)', async () => {
    const lock = await bench.done(bench.client({ isSilent: true }).acquire('r', { ttlMs: 1_000 }))
    await time.run(1_001)
    await expect(bench.done(lock.extend())).rejects.toMatchObject({ code: 'lost' })
    expect(await bench.done(bench.client().holderOf('r'))).toBeUndefined()
  })

  test('a taken lock and a failing server have different errors (node-redlock #288)', async () => {
    await bench.done(bench.client().acquire('r'))
    const refused = (): Promise<unknown> => bench.done(bench.client().acquire('r', { waitMs: 100 }))
    await expect(refused()).rejects.toMatchObject({ code: 'timeout' })
    setAll({ mode: 'hanging' })
    await expect(refused()).rejects.toMatchObject({ code: 'unavailable' })
  })

  test('the watchdog goes on after a failed extension (Redisson #775, #3194)', async () => {
    const lock = await bench.done(bench.client().acquire('r', { ttlMs: 1_000 }))
    setAll({ mode: 'refusing' })
    await time.run(700)
    setAll({ mode: 'up' })
    await time.run(5_000)
    expect(lock.isHeld()).toBe(true)
  })
})

test('votes that split 2, 2 and 1 cost a few round trips, and not the time of a lock (redlock 5)', async () => {
  await start(5)
  const beganMs = time.elapsed()
  const all = [[0, 1], [2, 3], [4]].map((near) => {
    for (const [i, master] of masters.entries()) master.delayMs = () => (near.includes(i) ? 1 : 5)
    return bench.client().using('r', { ttlMs: 4_000 }, async () => time.elapsed() - beganMs)
  })
  const grantedMs = await bench.done(Promise.all(all))
  expect(Math.min(...grantedMs)).toBeGreaterThan(10)
  expect(Math.max(...grantedMs)).toBeLessThan(150)
})

test.each(['hanging', 'refusing'] as const)(
  'one %s server of five costs no time (redlock 4, redis-semaphore, redlock-universal)',
  async (mode) => {
    await start(5)
    Object.assign(masters[0] ?? {}, { mode })
    const beganMs = time.elapsed()
    await bench.done(bench.client().using('r', async () => undefined))
    expect(time.elapsed() - beganMs).toBe(0)
  },
)

test('a client whose clock is ahead does not enter a full semaphore (redis-semaphore)', async () => {
  await start(1)
  const two = { holdersMax: 2, ttlMs: 10_000 }
  await bench.done(
    Promise.all([bench.client().acquire('r', two), bench.client().acquire('r', two)]),
  )
  const ahead = new VirtualTime()
  await ahead.run(11_000)
  expect(
    await new StoredLocks({ store: bench.store, clock: ahead }).tryAcquire('r', two),
  ).toBeUndefined()
})
