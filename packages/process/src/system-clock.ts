import type { InterruptibleClock, SleepOptions } from './interruptible-clock.ts'
import { throwIfAborted } from './signal.ts'

/** A timer of the platform: a number in browsers, an object in Node. */
interface Timer {
  unref?(): void
}

/** The functions of the platform that this file uses. No other file of this package reads a clock. */
interface Platform {
  readonly performance: { now(): number }
  setTimeout(done: () => void, ms: number): Timer
  clearTimeout(timer: Timer): void
}

const platform = globalThis as unknown as Platform

/** The longest wait of a platform timer. */
const timerMsMax = 2 ** 31 - 1

function sleep(ms: number, { signal, background = false }: SleepOptions = {}): Promise<void> {
  return new Promise((resolve, reject) => {
    throwIfAborted(signal)
    const leave = (): void => {
      platform.clearTimeout(timer)
      reject(signal?.reason)
    }
    const timer = platform.setTimeout(
      () => {
        signal?.removeEventListener('abort', leave)
        resolve()
      },
      Math.min(Math.max(ms, 0), timerMsMax),
    )
    if (background) timer.unref?.()
    signal?.addEventListener('abort', leave)
  })
}

/** The clock of this machine, for Node and browsers. */
export const systemClock: InterruptibleClock = {
  wall: () => Date.now(),
  elapsed: () => platform.performance.now(),
  sleep,
}
