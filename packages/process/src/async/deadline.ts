import type { Milliseconds } from '../context.ts'
import type { InterruptibleClock } from '../interruptible-clock.ts'
import { type AbortSignal, Cancellation, orAborted, type Signal } from '../signal.ts'
import { setAlarm, systemClock } from '../system-clock.ts'

/** A deadline's timeout and its error. */
export interface DeadlineOptions {
  /** `Infinity` never expires. */
  readonly timeoutMs: Milliseconds
  /** Creates the timeout error, which becomes the abort reason. */
  readonly late: () => unknown
  /** Default: `systemClock`. */
  readonly clock?: InterruptibleClock | undefined
  /** Aborts the deadline early, with its own reason. */
  readonly signal?: Signal | undefined
  /** If true, the deadline does not keep the process alive. */
  readonly background?: boolean
}

/** A signal that is aborted after a time, or with the caller's signal. Clear it when the work has ended. */
export class Deadline implements Signal {
  readonly #cancellation = new Cancellation()
  readonly #clock: InterruptibleClock
  readonly #dueMs: Milliseconds
  readonly #parent: Signal | undefined
  readonly #onParentAbort = (): void => this.cancel(this.#parent?.reason)
  #clearAlarm: (() => void) | undefined

  constructor({ timeoutMs, late, clock = systemClock, signal, background }: DeadlineOptions) {
    this.#clock = clock
    this.#dueMs = clock.elapsed() + timeoutMs
    this.#parent = signal
    if (signal?.aborted === true) {
      this.#onParentAbort()
      return
    }
    signal?.addEventListener('abort', this.#onParentAbort)
    if (timeoutMs === Number.POSITIVE_INFINITY) return
    const callback = (): void => this.cancel(late())
    this.#clearAlarm = setAlarm(clock, timeoutMs, callback, { background: background === true })
  }

  get aborted(): boolean {
    return this.#cancellation.aborted
  }

  get reason(): unknown {
    return this.#cancellation.reason
  }

  /** The same as a real `AbortSignal`, for users. */
  get signal(): AbortSignal {
    return this.#cancellation.signal
  }

  /** The time that remains, by the clock. It can be 0 before the timer has fired. */
  get leftMs(): Milliseconds {
    return Math.max(0, this.#dueMs - this.#clock.elapsed())
  }

  /** Clears the timer, and stops following the caller's signal. */
  clear(): void {
    this.#clearAlarm?.()
    this.#parent?.removeEventListener('abort', this.#onParentAbort)
  }

  /** Aborts the deadline now. */
  cancel(reason?: unknown): void {
    this.clear()
    this.#cancellation.cancel(reason)
  }

  addEventListener(type: 'abort', listener: () => void): void {
    this.#cancellation.addEventListener(type, listener)
  }

  removeEventListener(type: 'abort', listener: () => void): void {
    this.#cancellation.removeEventListener(type, listener)
  }
}

/**
 * Waits for work until a deadline. The work itself is not cancelled.
 *
 * @throws what `late` returns, or the reason of the signal.
 */
export function withDeadline<Value>(
  work: Promise<Value>,
  { timeoutMs, late, clock = systemClock, signal, background = false }: DeadlineOptions,
): Promise<Value> {
  if (timeoutMs === Number.POSITIVE_INFINITY) return orAborted(work, signal)
  // Every request to a store comes through here, and a `Deadline` would cost more than the timer.
  let clear = (): void => undefined
  const timed = new Promise<Value>((resolve, reject) => {
    clear = setAlarm(clock, timeoutMs, () => reject(late()), { background })
    Promise.resolve(work).then(resolve, reject)
  })
  const waited = orAborted(timed, signal)
  waited.then(clear, clear)
  return waited
}

const late = Symbol('late')

/** Resolves with whether the work succeeded before the deadline. Rejects if it failed before then. */
export function endsWithin(
  work: Promise<unknown>,
  options: Omit<DeadlineOptions, 'late'>,
): Promise<boolean> {
  return withDeadline(work, { ...options, late: () => late }).then(
    () => true,
    (error: unknown) => (error === late ? false : Promise.reject(error)),
  )
}
