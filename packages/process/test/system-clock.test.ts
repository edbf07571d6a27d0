import { getEventListeners } from 'node:events'
import { describe, expect, test } from 'vitest'
import { orAborted, setAlarm, systemClock } from '../src/index.ts'

describe('the system clock', () => {
  test('sleeps for at least the given time', async () => {
    const start = systemClock.elapsed()
    await systemClock.sleep(5)
    // A timer can be early by less than a millisecond, because its clock counts whole ones.
    expect(systemClock.elapsed() - start).toBeGreaterThan(4)
  })

  test('a signal ends a sleep with its reason, before the sleep or during it', async () => {
    const hour = 3_600_000
    await expect(systemClock.sleep(hour, { signal: AbortSignal.abort('no') })).rejects.toBe('no')
    const leaving = new AbortController()
    const sleep = systemClock.sleep(hour, { signal: leaving.signal, background: true })
    leaving.abort('enough')
    await expect(sleep).rejects.toBe('enough')
  })
})

describe('an alarm', () => {
  test.each([
    ['the system clock', systemClock],
    ['another clock', { ...systemClock }],
  ])('rings on %s unless it is cleared', async (_, clock) => {
    const rung: string[] = []
    const clear = setAlarm(clock, 1, () => rung.push('cleared'))
    setAlarm(clock, 1, () => rung.push('kept'))
    clear()
    await clock.sleep(1)
    expect(rung).toEqual(['kept'])
  })

  test('can be cleared when its time has just come', async () => {
    const clock = { ...systemClock, sleep: () => Promise.resolve() }
    const rung: string[] = []
    setAlarm(clock, 1, () => rung.push('cleared'))()
    await clock.sleep()
    expect(rung).toEqual([])
  })
})

describe('a shared wait', () => {
  test('leaves no listener on its signal, however it ends', async () => {
    const leaving = new AbortController()
    const { signal } = leaving
    await Promise.allSettled([
      orAborted(Promise.resolve(), signal),
      orAborted(Promise.reject(new Error('no')), signal),
    ])
    expect(getEventListeners(signal, 'abort')).toEqual([])
    const left = orAborted(new Promise(() => undefined), signal)
    leaving.abort('enough')
    await expect(left).rejects.toBe('enough')
    expect(getEventListeners(signal, 'abort')).toEqual([])
  })

  test('ends only for the caller that leaves', async () => {
    const shared = Promise.withResolvers<string>()
    const leaving = new AbortController()
    const left = orAborted(shared.promise, leaving.signal)
    const stayed = orAborted(shared.promise, new AbortController().signal)
    leaving.abort('enough')
    await expect(left).rejects.toBe('enough')
    shared.resolve('done')
    await expect(stayed).resolves.toBe('done')
    await expect(orAborted(shared.promise, leaving.signal)).rejects.toBe('enough')
    await expect(orAborted(shared.promise, undefined)).resolves.toBe('done')
  })
})

test('a promise that fails after its caller has left disturbs nobody', async () => {
  const unhandled: unknown[] = []
  const hear = (reason: unknown): void => void unhandled.push(reason)
  process.on('unhandledRejection', hear)
  const leaving = new AbortController()
  leaving.abort('enough')
  const failing = Promise.reject(new Error('late'))
  await expect(orAborted(failing, leaving.signal)).rejects.toBe('enough')
  await systemClock.sleep(1)
  process.off('unhandledRejection', hear)
  expect(unhandled).toEqual([])
})
