import { expect, test, vi } from 'vitest'
import { Wakeup } from '../../src/async/wakeup.ts'
import { Cancellation, systemClock } from '../../src/index.ts'

test('a sleep ends at a notification or a signal, and leaves no listener', async () => {
  const wakeup = new Wakeup(systemClock)
  const signal = new Cancellation()
  const removed = vi.spyOn(signal, 'removeEventListener')
  const sleeping = wakeup.sleep(1e8, undefined, signal)
  wakeup.notify()
  await sleeping
  expect(removed).toHaveBeenCalledOnce()
  const interrupted = wakeup.sleep(1e8, signal)
  signal.cancel(new Error('left'))
  await expect(interrupted).rejects.toThrow('left')
  await expect(wakeup.sleep(1e8, signal)).rejects.toThrow('left')
})

test('only a latched notification skips a later sleep, and only one', async () => {
  const sleep = vi.fn<(ms: number) => Promise<void>>(() => Promise.resolve())
  const wakeup = new Wakeup({ ...systemClock, sleep })
  wakeup.notify()
  await wakeup.sleep(1)
  wakeup.notifyOrLatch()
  await wakeup.sleep(2)
  await wakeup.sleep(3)
  expect(sleep.mock.calls.map(([ms]) => ms)).toEqual([1, 3])
})
