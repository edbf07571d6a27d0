import { assert, type InterruptibleClock } from '@lockstep/process'
import { Wakeup } from '@lockstep/process/internal'
import type { Handover } from './lock-store.ts'

/** A client's waiters, by holder ID. */
export class Waiters {
  readonly #clock: InterruptibleClock
  readonly #waiters = new Map<string, Waiter>()

  constructor(clock: InterruptibleClock) {
    this.#clock = clock
  }

  /** Registers a waiter. No later wake-up is missed. */
  register(holder: string): Waiter {
    assert(!this.#waiters.has(holder), 'each acquisition has a holder name of its own')
    const waiter = new Waiter(this.#clock)
    this.#waiters.set(holder, waiter)
    return waiter
  }

  unregister(holder: string): void {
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
export class Waiter extends Wakeup {
  /** The last lock that the store has handed to this caller. It may have expired. */
  handover: Handover | undefined

  wake(handover: Handover | undefined): void {
    this.handover = handover ?? this.handover
    this.notifyOrLatch()
  }
}
