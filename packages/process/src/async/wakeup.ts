import type { Milliseconds } from '../context.ts'
import type { InterruptibleClock } from '../interruptible-clock.ts'
import { Cancellation, type Signal, throwIfAborted } from '../signal.ts'
import { onAbort } from './abort-listeners.ts'

/** Sleeps that can be woken early, like timed waits on a condition variable. */
export class Wakeup {
  readonly #clock: InterruptibleClock
  readonly #sleeps = new Set<Cancellation>()
  #isLatched = false

  constructor(clock: InterruptibleClock) {
    this.#clock = clock
  }

  /** Ends the current sleeps. */
  notify(): void {
    for (const sleep of this.#sleeps) sleep.cancel()
  }

  /** Ends the current sleeps, or the next one if there is none, so that a single sleeper misses no wake-up. */
  notifyOrLatch(): void {
    this.#isLatched = true
    this.notify()
  }

  /** Resolves after `ms`, or when notified. @throws the reason of a signal. */
  async sleep(ms: Milliseconds, ...signals: readonly (Signal | undefined)[]): Promise<void> {
    for (const signal of signals) throwIfAborted(signal)
    if (!this.#isLatched) {
      const sleep = new Cancellation()
      const removers = signals.map((signal) => signal && onAbort(signal, () => sleep.cancel()))
      this.#sleeps.add(sleep)
      await this.#clock.sleep(ms, { signal: sleep }).catch(() => undefined)
      this.#sleeps.delete(sleep)
      for (const remove of removers) remove?.()
    }
    this.#isLatched = false
    for (const signal of signals) throwIfAborted(signal)
  }
}
