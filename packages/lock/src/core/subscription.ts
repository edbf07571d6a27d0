import type { Clock, Milliseconds } from '@lockstep/process'
import type { LockStore } from './lock-store.ts'
import type { Waiters } from './waiters.ts'

/** The mean polling interval. */
const pollMs: Milliseconds = 100
/** The delay before a failed subscription is retried. */
const retryMs: Milliseconds = 5_000
/** Steps of the golden ratio spread evenly between 0 and 1, and never repeat. */
const goldenStep = (Math.sqrt(5) - 1) / 2

/**
 * Subscribes to a store's wake-up notifications. Until that succeeds, waiters poll with jitter. They keep
 * their queue positions, so the locks also work behind a proxy without `SUBSCRIBE`.
 */
export class Subscription {
  readonly #store: LockStore
  readonly #client: string
  readonly #waiters: Waiters
  readonly #clock: Clock
  #state: 'unsubscribed' | 'subscribing' | 'subscribed' | 'ended' = 'unsubscribed'
  #retryAtMs: Milliseconds = Number.NEGATIVE_INFINITY
  /** `0 <= jitter < 1`. It is seeded from the client name, so simulations are deterministic. */
  #jitter = 0

  constructor(store: LockStore, client: string, waiters: Waiters, clock: Clock) {
    this.#store = store
    this.#client = client
    this.#waiters = waiters
    this.#clock = clock
    for (const letter of client)
      this.#jitter = (31 * this.#jitter + letter.charCodeAt(0) * goldenStep) % 1
  }

  /** Subscribes, unless that is done, in flight or backing off. */
  begin(): void {
    if (this.#state === 'unsubscribed' && this.#clock.elapsed() >= this.#retryAtMs)
      void this.#listen()
  }

  /** Prevents any further subscription. */
  end(): void {
    this.#state = 'ended'
  }

  /** How long a waiter may sleep before it polls. */
  nextPollMs(): Milliseconds {
    if (this.#state === 'subscribed') return Number.POSITIVE_INFINITY
    return Math.round(pollMs * (0.5 + this.nextJitter()))
  }

  /** A number in [0, 1) that spreads out the waiters' requests. */
  nextJitter(): number {
    this.#jitter = (this.#jitter + goldenStep) % 1
    return this.#jitter
  }

  async #listen(): Promise<void> {
    this.#state = 'subscribing'
    const state = await this.#store
      .listen(this.#client, (holder, handover) => this.#waiters.wake(holder, handover))
      .then(
        () => 'subscribed' as const,
        () => 'unsubscribed' as const,
      )
    if (this.#state === 'subscribing') this.#state = state
    this.#retryAtMs = this.#clock.elapsed() + retryMs
    // A notification may have been sent before the subscription began.
    if (state === 'subscribed') this.#waiters.wakeAll()
  }
}
