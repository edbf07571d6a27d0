import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  type Signal,
  throwIfAborted,
} from '@lockstep/process'
import { withDeadline } from '@lockstep/process/async'
import type { Outage } from '@lockstep/process/internal'
import { HeldLock, type HeldLockRequests } from './held-lock.ts'
import { LockError, storeFailure } from './lock-error.ts'
import type { Handover, LockAnswer, LockClaim, LockStore } from './lock-store.ts'
import type { Holder } from './locks.ts'
import type { LockRules } from './rules.ts'

/** The response when a lock is not granted. */
export type TakenResponse = Extract<LockAnswer, { is: 'taken' }>

/** The store's response came too late, or not at all. The request may still be running. */
export class LateResponseError extends LockError {
  constructor(text: string) {
    super('unavailable', text)
  }
}

/** How many times a client retries a release within the lock's TTL. */
const leaveAttempts = 10

/** The requests of one client to its store. Each has a timeout, so a hung store cannot hang a caller. */
export class StoreRequests implements HeldLockRequests {
  readonly clock: InterruptibleClock
  readonly closed: Cancellation = new Cancellation()
  readonly #store: LockStore
  readonly #timeoutMs: Milliseconds
  readonly #rules: LockRules
  readonly #outage: Outage | undefined

  constructor(
    store: LockStore,
    clock: InterruptibleClock,
    timeoutMs: Milliseconds,
    rules: LockRules,
    outage: Outage | undefined,
  ) {
    this.#store = store
    this.clock = clock
    this.#timeoutMs = timeoutMs
    this.#rules = rules
    this.#outage = outage
  }

  /** @throws {LockError} `unavailable` if the store fails or is late; or the reason of the signal. */
  async acquire(
    claim: LockClaim,
    waits: boolean,
    signal: Signal | undefined,
  ): Promise<HeldLock | TakenResponse> {
    const sentAtMs = this.clock.elapsed()
    const request = this.#store.ask(claim, waits)
    const response = await this.#withTimeout(request, signal).catch((error: unknown) => {
      // The caller now releases this claim, and that release can overtake this request.
      void request.then(() => this.leave(claim)).catch(() => false)
      throw error
    })
    throwIfAborted(this.closed)
    if (response.is === 'taken') return response
    const ttlMs = response.session?.ttlMs ?? claim.ttlMs
    const held = response.session === undefined ? claim : { ...claim, ttlMs }
    let receivedAtMs = this.clock.elapsed()
    let untilMs: Milliseconds | undefined = this.#rules.heldUntil(sentAtMs, receivedAtMs, ttlMs)
    // A grant in a session takes several requests, so the session may have more time left.
    if (response.session !== undefined && untilMs <= receivedAtMs) {
      untilMs = await this.extend(held, signal)
      receivedAtMs = this.clock.elapsed()
    }
    if (untilMs !== undefined && receivedAtMs < untilMs) {
      return new HeldLock(held, response, untilMs, this)
    }
    throw new LateResponseError(
      `the lock of '${claim.resource}' came after ${receivedAtMs - sentAtMs} ms, but lasts only ${ttlMs} ms: choose a longer ttlMs`,
    )
  }

  /** Accepts a lock that the store has handed over. If little time is left, another request renews it instead. */
  acceptHandover(
    claim: LockClaim,
    handover: Handover,
    sentAtMs: Milliseconds,
  ): HeldLock | undefined {
    const nowMs = this.clock.elapsed()
    const untilMs = this.#rules.heldUntil(sentAtMs, nowMs, claim.ttlMs)
    if (untilMs - nowMs < claim.ttlMs / 2 || this.closed.aborted) return undefined
    return new HeldLock(claim, handover, untilMs, this)
  }

  async extend(claim: LockClaim, signal: Signal | undefined): Promise<Milliseconds | undefined> {
    throwIfAborted(this.closed)
    const sentAtMs = this.clock.elapsed()
    const isOurs = await this.#withTimeout(this.#store.extend(claim), signal)
    if (!isOurs) return undefined
    return this.#rules.heldUntil(sentAtMs, this.clock.elapsed(), claim.ttlMs)
  }

  /** Releases a lock or leaves the queue. It retries in the background, so others need not wait for the TTL. */
  async leave(claim: LockClaim): Promise<boolean> {
    try {
      return await this.#withTimeout(this.#store.leave(claim))
    } catch (error) {
      this.#leaveLater(claim).catch(() => undefined)
      throw error
    }
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    throwIfAborted(this.closed)
    return this.#withTimeout(this.#store.holderOf(resource)).catch((error: unknown) => {
      throwIfAborted(this.closed)
      throw error
    })
  }

  /** Rejects when the locks are closed. */
  async #leaveLater(claim: LockClaim): Promise<void> {
    const pause = { signal: this.closed, background: true }
    for (let left = leaveAttempts; left > 0 || this.#store.hasSessions === true; left--) {
      await this.clock.sleep(claim.ttlMs / leaveAttempts, pause)
      const hasLeft = this.#withTimeout(this.#store.leave(claim)).then(
        () => true,
        () => false,
      )
      if (await hasLeft) return
    }
  }

  #withTimeout<Result>(response: Promise<Result>, signal?: Signal): Promise<Result> {
    const deadline = {
      clock: this.clock,
      timeoutMs: this.#timeoutMs,
      late: this.#timeoutError,
      signal,
    }
    const timed = withDeadline(response.catch(fail), deadline)
    const outage = this.#outage
    if (outage === undefined) return timed
    timed.then(
      () => outage.succeeded(),
      (error: unknown) => {
        if (error !== signal?.reason && !this.closed.aborted) outage.failed(error)
      },
    )
    return timed
  }

  readonly #timeoutError = (): LockError =>
    new LateResponseError(`the lock store did not answer within ${this.#timeoutMs} ms`)
}

function fail(error: unknown): never {
  throw storeFailure('the lock store failed', error)
}
