import { systemClock } from '@lockstep/process'
import { warnings } from '@lockstep/testing/warnings'
import { VirtualTime } from '@lockstep/testing/virtual-time'
import { expect, onTestFinished, test, vi } from 'vitest'
import { type ClientOptions, StoredLocks } from '../../src/core/stored-locks.ts'
import { MemoryLockStore } from '../../src/memory/memory-lock-store.ts'

/** `block` lets the TTL pass as a blocked event loop does: no timer fires. */
function blockable(options: ClientOptions = {}) {
  const elapsed = systemClock.elapsed.bind(systemClock)
  let blockedMs = 0
  const spy = vi.spyOn(systemClock, 'elapsed').mockImplementation(() => elapsed() + blockedMs)
  onTestFinished(() => spy.mockRestore())
  const locks = new StoredLocks({ ...options, store: new MemoryLockStore(new VirtualTime()) })
  onTestFinished(() => locks.close())
  return { locks, block: async () => (blockedMs += 10_000) }
}

test('after a blocked event loop, the signal agrees with isHeld, and the store is told', async () => {
  const { locks, block } = blockable()
  const lock = await locks.acquire('tea')
  expect(lock.signal.aborted).toBe(false)
  await block()
  expect([lock.isHeld(), lock.signal.reason]).toMatchObject([false, { code: 'lost' }])
  expect(await locks.holderOf('tea')).toBeUndefined()
})

test('with a simulated clock, reading the signal changes nothing', async () => {
  const { locks, block } = blockable({
    clock: { ...systemClock, elapsed: () => systemClock.elapsed() },
  })
  const lock = await locks.acquire('tea')
  await block()
  expect([lock.isHeld(), lock.signal.aborted]).toEqual([false, false])
  await lock.release()
})

test('using resolves although its lock has expired, and warns once', async () => {
  const heard = warnings()
  const { locks, block } = blockable()
  expect([await locks.using('tea', block), await locks.using('rice', block)]).toEqual([
    10_000, 20_000,
  ])
  expect(heard).toEqual([expect.stringContaining("'tea'")])
})

test('an observer gets the loss instead of the warning', async () => {
  const heard = warnings()
  const events: string[] = []
  const { locks, block } = blockable({
    observer: { onEvent: ({ name }) => void events.push(name) },
  })
  await locks.using('tea', block)
  expect(events).toContain('lost')
  expect(heard).toEqual([])
})

test('work that releases its lock early causes no warning and no abort', async () => {
  const heard = warnings()
  const { locks, block } = blockable()
  const isAborted = await locks.using('tea', async (lock) => {
    await lock.release().then(block)
    return lock.signal.aborted
  })
  expect([isAborted, heard]).toEqual([false, []])
})
