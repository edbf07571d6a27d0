import type { InterruptibleClock, SleepOptions } from './interruptible-clock.ts'
import { nondeterministic } from './platform.ts'
import { Cancellation, throwIfAborted } from './signal.ts'

/** The longest time that timers and databases can measure, about 24 days. */
export const timerMsMax: number = 2 ** 31 - 1

function setTimer(ms: number, onTimeout: () => void, background: boolean): () => void {
  const timer = nondeterministic.setTimeout(onTimeout, Math.min(Math.max(ms, 0), timerMsMax))
  if (background) timer.unref?.()
  return () => nondeterministic.clearTimeout(timer)
}

function sleep(ms: number, { signal, background = false }: SleepOptions = {}): Promise<void> {
  return new Promise((resolve, reject) => {
    throwIfAborted(signal)
    const onAbort = (): void => {
      clear()
      reject(signal?.reason)
    }
    const wake = (): void => {
      signal?.removeEventListener('abort', onAbort)
      resolve()
    }
    const clear = setTimer(ms, wake, background)
    signal?.addEventListener('abort', onAbort)
  })
}

/** The clock of this machine, for Node and browsers. */
export const systemClock: InterruptibleClock = {
  wall: () => Date.now(),
  elapsed: () => nondeterministic.performance.now(),
  sleep,
}

/**
 * Calls `onTimeout` after `afterMs` on a clock. Returns the function that clears the alarm.
 *
 * Use it for timeouts, which are nearly always cleared. On `systemClock` it needs no promise and no signal.
 */
export function setAlarm(
  clock: InterruptibleClock,
  afterMs: number,
  onTimeout: () => void,
  { background = false }: Pick<SleepOptions, 'background'> = {},
): () => void {
  if (clock === systemClock) return setTimer(afterMs, onTimeout, background)
  const signal = new Cancellation()
  clock.sleep(afterMs, { signal, background }).then(
    () => {
      if (!signal.aborted) onTimeout()
    },
    () => undefined,
  )
  return () => signal.cancel()
}
