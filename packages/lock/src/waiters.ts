import {
  type AbortSignal,
  assert,
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
} from '@lockstep/process'
import { onAbort } from './abort-listeners.ts'
import type { Handover } from './lock-store.ts'

/** A client's waiters, by holder ID. */
export class Waiters {
  readonly #clock: InterruptibleClock
  readonly #waiters = new Map<string, Waiter>()

  constructor(clock: InterruptibleClock) {
    this.#clock = clock
  }

  /** Registers a waiter. No later wake-up is missed. */
  expect(holder: string): Waiter {
    assert(!this.#waiters.has(holder), 'each acquisition has a holder name of its own')
    const waiter = new Waiter(this.#clock)
    this.#waiters.set(holder, waiter)
    return waiter
  }

  forget(holder: string): void {
    this.#waiters.delete(holder)
  }

  wake(holder: string, handover: Handover | undefined): void {
    this.#waiters.get(holder)?.wake(handover)
  }

  wakeAll(): void {
    for (const waiter of this.#waiters.values()) waiter.wake(undefined)
  }
}

/** One caller that waits for a lock. */
export class Waiter {
  readonly #clock: InterruptibleClock
  /** The last lock that the store has handed to this caller. It may have expired. */
  handover: Handover | undefined
  #isWoken = false
  #sleep: Cancellation | undefined

  constructor(clock: InterruptibleClock) {
    this.#clock = clock
  }

  /** Ends the wait, or the next one if there is none now. */
  wake(handover: Handover | undefined): void {
    this.handover = handover ?? this.handover
    this.#isWoken = true
    this.#sleep?.cancel()
  }

  /** Waits until the holder is woken, at the longest for `forMs`. Throws the reason of the signal. */
  async wait(forMs: Milliseconds, signal: AbortSignal | undefined): Promise<void> {
    signal?.throwIfAborted()
    if (!this.#isWoken) {
      const sleep = new Cancellation()
      const leave = (): void => sleep.cancel()
      this.#sleep = sleep
      const unlisten = signal && onAbort(signal, leave)
      // The sleep rejects when it is ended early, which is what a wake does.
      await this.#clock.sleep(forMs, { signal: sleep }).catch(() => undefined)
      unlisten?.()
    }
    this.#isWoken = false
    signal?.throwIfAborted()
  }
}
