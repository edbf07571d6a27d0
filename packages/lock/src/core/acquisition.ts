import { type AbortSignal, type Milliseconds, throwIfAborted } from '@lockstep/process'
import { backoffMs, Deadline, type Release } from '@lockstep/process/async'
import type { KeyedSemaphore } from '@lockstep/process/internal'
import { checkedWait } from './claim.ts'
import { HeldLock } from './held-lock.ts'
import type { Subscription } from './subscription.ts'
import { isOutage, LockError } from './lock-error.ts'
import type { LockClaim } from './lock-store.ts'
import { LateResponseError, type StoreRequests, type TakenResponse } from './store-requests.ts'
import type { Waiter, Waiters } from './waiters.ts'

/** The state that one client's acquisitions share. */
export interface ClientContext {
  readonly requests: StoreRequests
  /**
   * Admits only a few callers to the store's queue of each lock. The others wait in this process, in order.
   *
   * A long queue makes every step of a store expensive: Redis rewrites it, ZooKeeper and etcd list it, and
   * PostgreSQL has a connection for each waiter. A thousand waiters would cost a million entry reads and
   * writes.
   */
  readonly localQueues: KeyedSemaphore
  readonly waiters: Waiters
  readonly subscription: Subscription
}

const defaultWaitMs: Milliseconds = 10_000

/** A waiter polls at the latest after this fraction of its TTL. */
const pollAfter = 1 / 3

/** The backoff between requests to a failing store. */
const retryFirstMs: Milliseconds = 50
const retryLongestMs: Milliseconds = 1_000

/** One call of `acquire` or `tryAcquire`, until it has the lock or has left the queue. */
export class Acquisition {
  readonly #client: ClientContext
  readonly #newClaim: () => LockClaim
  readonly #signal: AbortSignal | undefined
  #claim: LockClaim
  /** Whether the store may know the claim. */
  #hasRequested = false
  /** Resolves when the request to leave the queue has succeeded or failed. */
  leaving: Promise<unknown> | undefined

  constructor(client: ClientContext, newClaim: () => LockClaim, signal: AbortSignal | undefined) {
    this.#client = client
    this.#newClaim = newClaim
    this.#signal = signal
    this.#claim = newClaim()
  }

  /** Tries once, without queueing. */
  async try(): Promise<HeldLock | undefined> {
    try {
      const response = await this.#request(false)
      return response instanceof HeldLock ? response : undefined
    } catch (error) {
      this.#giveUp()
      throw error
    }
  }

  /** Waits for the lock. Without `requestedMs` it waits for the default timeout, not counting a quarantine. */
  async wait(requestedMs: Milliseconds | undefined): Promise<HeldLock> {
    const { requests, localQueues, waiters } = this.#client
    const waitMs = checkedWait(requestedMs ?? defaultWaitMs)
    const beganMs = requests.clock.elapsed()
    const release =
      localQueues.tryAcquire(this.#claim.resource) ?? (await this.#waitForLocalSlot(waitMs))
    try {
      const waits = waitMs > 0 && release !== undefined
      const graceMs = requestedMs === undefined ? defaultWaitMs : 0
      const response = await (waits ? this.#queue(beganMs + waitMs, graceMs) : this.#request(false))
      if (response instanceof HeldLock) return response
      const why =
        response.quarantine?.text ??
        `others held the lock of '${this.#claim.resource}' for ${waitMs} ms`
      throw new LockError('timeout', `${why}: try again, or wait longer`)
    } catch (error) {
      this.#giveUp()
      throw error
    } finally {
      waiters.unregister(this.#claim.holder)
      release?.()
    }
  }

  /** Resolves with `undefined` if no slot in the store's queue became free in time. */
  async #waitForLocalSlot(timeoutMs: Milliseconds): Promise<Release | undefined> {
    const { requests, localQueues } = this.#client
    const late = (): string => 'late'
    const deadline = new Deadline({ clock: requests.clock, timeoutMs, late, signal: this.#signal })
    try {
      return await localQueues.acquire(this.#claim.resource, deadline)
    } catch {
      return undefined
    } finally {
      deadline.clear()
    }
  }

  /** Waits in the store's queue. Resolves with the lock, or with the last response on timeout. */
  async #queue(dueMs: Milliseconds, graceMs: Milliseconds): Promise<HeldLock | TakenResponse> {
    const { requests, waiters, subscription } = this.#client
    let untilMs = dueMs
    let failures = 0
    let waiter = waiters.register(this.#claim.holder)
    for (;;) {
      const sentAtMs = requests.clock.elapsed()
      let response: HeldLock | TakenResponse
      try {
        response = await this.#request(true)
      } catch (error) {
        const leftMs = untilMs - requests.clock.elapsed()
        if (!isOutage(error) || leftMs <= 0) throw error
        if (error instanceof LateResponseError) waiter = this.#restart()
        await waiter.sleep(Math.min(leftMs, this.#retryMs(failures++)), this.#signal)
        continue
      }
      if (response instanceof HeldLock) return response
      failures = 0
      untilMs = Math.max(untilMs, dueMs + Math.min(graceMs, response.quarantine?.leftMs ?? 0))
      const leftMs = untilMs - requests.clock.elapsed()
      if (leftMs <= 0) return response
      subscription.begin()
      const pauseMs = Math.min(
        subscription.nextPollMs(),
        response.againMs,
        this.#claim.ttlMs * pollAfter,
      )
      await waiter.sleep(Math.min(leftMs, pauseMs), this.#signal)
      const { handover } = waiter
      if (handover === undefined || handover.stamp !== response.stamp) continue
      const held = requests.acceptHandover(this.#claim, handover, sentAtMs)
      if (held !== undefined) return held
    }
  }

  #request(waits: boolean): Promise<HeldLock | TakenResponse> {
    const { requests } = this.#client
    this.#signal?.throwIfAborted()
    throwIfAborted(requests.closed)
    this.#hasRequested = true
    return requests.acquire(this.#claim, waits, this.#signal)
  }

  /** The backoff after a failure. It is capped so that the waiter keeps its queue position. */
  #retryMs(failures: number): Milliseconds {
    const longestMs = Math.min(retryLongestMs, this.#claim.ttlMs * pollAfter)
    const jitter = this.#client.subscription.nextJitter()
    return Math.ceil(backoffMs({ firstMs: retryFirstMs, longestMs }, failures, jitter))
  }

  /**
   * Continues under a new holder ID, because a request under the old one is still in flight:
   *
   * 1. The first request times out, and the caller retries.
   * 2. The second request gets the lock.
   * 3. The first one completes, and releases what it got. Under the same ID, that would be this lock.
   */
  #restart(): Waiter {
    const { waiters } = this.#client
    this.#giveUp()
    waiters.unregister(this.#claim.holder)
    this.#claim = this.#newClaim()
    this.#hasRequested = false
    return waiters.register(this.#claim.holder)
  }

  /** Releases the claim, because the store may have granted it and the response been lost. */
  #giveUp(): void {
    if (this.#hasRequested)
      this.leaving = this.#client.requests.leave(this.#claim).catch(() => false)
  }
}
