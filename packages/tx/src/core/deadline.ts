import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  setAlarm,
  type Signal,
} from '@lockstep/process'
import { TxError } from './tx-error.ts'

/** The latest end of a transaction that has not decided yet. */
export interface Deadline {
  /** Is aborted when the time is over, or when the caller's own signal is. */
  readonly signal: Signal
  /**
   * The reason for a failure. If the time is over, that is the reason: the database may notice this
   * before the timer of the program does.
   */
  reasonOf(error: unknown): unknown
  /** Ends the timer. */
  clear(): void
}

/** The longest time that timers and databases can measure. */
const timeoutMsMax: Milliseconds = 2 ** 31 - 1

/** Says why an option cannot be this time, if it cannot. */
export function mistakeIn(timeoutMs: Milliseconds, option = 'timeoutMs'): TxError | undefined {
  if (timeoutMs > 0 && timeoutMs <= timeoutMsMax) return undefined
  const text = `${option} must be above 0 and at most ${timeoutMsMax}, not ${timeoutMs}`
  return new TxError('invalid-option', text)
}

/** Begins to count. `callers` may end the time early. */
export function deadlineOf(
  clock: InterruptibleClock,
  timeoutMs: Milliseconds,
  callers: Signal | undefined,
): Deadline {
  const over = new Cancellation()
  const leave = (): void => over.cancel(callers?.reason)
  const until = clock.elapsed() + timeoutMs
  const text = `the transaction took longer than ${timeoutMs} ms, so everything was rolled back`
  const expire = (): void => over.cancel(new TxError('timed-out', text))
  const clearAlarm = setAlarm(clock, timeoutMs, expire, { background: true })
  if (callers?.aborted === true) leave()
  else callers?.addEventListener('abort', leave)
  return {
    signal: over,
    reasonOf: (error) =>
      over.aborted || clock.elapsed() < until
        ? error
        : new TxError('timed-out', text, { cause: error }),
    clear: () => {
      clearAlarm()
      callers?.removeEventListener('abort', leave)
    },
  }
}

/** Waits for work, but not longer than `patienceMs`. The work goes on. Returns whether it has ended. */
export function endsWithin(
  clock: InterruptibleClock,
  patienceMs: Milliseconds,
  work: Promise<unknown>,
): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const clearAlarm = setAlarm(clock, patienceMs, () => resolve(false))
    work.then(clearAlarm, clearAlarm)
    work.then(() => resolve(true), reject)
  })
}
