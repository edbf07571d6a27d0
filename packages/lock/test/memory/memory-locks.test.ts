import { VirtualTime } from '@lockstep/testing/virtual-time'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { MemoryLockStore } from '../../src/memory/memory-lock-store.ts'
import { memoryLocks } from '../../src/memory/memory-locks.ts'
import { locksHold, sharedLocksHold } from '../lock-suite.ts'
import { VirtualBench } from '../virtual-bench.ts'

describe('locks in memory', () => {
  let bench: VirtualBench
  let store: MemoryLockStore
  beforeEach(() => {
    const time = new VirtualTime()
    store = new MemoryLockStore(time)
    bench = new VirtualBench(time, store)
  })
  afterEach(() => bench.close())
  locksHold(() => bench)
  sharedLocksHold(() => bench)

  test('use no memory once they are free', async () => {
    const locks = bench.client()
    for (let i = 0; i < 100; i++) await bench.done(locks.using(`r${i}`, {}, async () => i))
    const lost = await bench.done(bench.client({ isSilent: true }).acquire('r'))
    await bench.pass(60_000)
    await expect(bench.done(lost.extend())).rejects.toMatchObject({ code: 'lost' })
    expect(store.size).toBe(0)
  })

  test('work without any option, on the clock of this machine', async () => {
    const locks = memoryLocks()
    expect(await locks.using('r', {}, async (lock) => lock.isHeld())).toBe(true)
    await locks.close()
  })
})
