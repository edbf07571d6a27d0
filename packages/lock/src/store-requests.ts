import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  type Signal,
  throwIfAborted,
} from '@lockstep/process'
import { withDeadline } from '@lockstep/process/async'
import { HeldLock, type LockKeeper } from './held-lock.ts'
import { LockError, storeFailure } from './lock-error.ts'
import type { Handover, LockAnswer, LockClaim, LockStore } from './lock-store.ts'
import type { Holder } from './locks.ts'
import type { LockRules } from './rules.ts'

/** The answer to somebody who gets no lock. */
export type Taken = Extract<LockAnswer, { is: 'taken' }>

/** The store has answered too late, or not yet. It may still be working on the request. */
export class LateAnswerError extends LockError {
  constructor(text: string) {
    super('unavailable', text)
  }
}

/** How often a client tries to give up a lock before the lock has ended by itself. */
const leaveAttempts = 10

/** The requests of one client to its store. Each has a timeout, so a store that hangs lets no caller hang. */
export class StoreRequests implements LockKeeper {
  readonly clock: InterruptibleClock
  readonly closed: Cancellation = new Cancellation()
  readonly #store: LockStore
  readonly #answerMs: Milliseconds
  readonly #rules: LockRules

  constructor(
    store: LockStore,
    clock: InterruptibleClock,
    answerMs: Milliseconds,
    rules: LockRules,
  ) {
    this.#store = store
    this.clock = clock
    this.#answerMs = answerMs
    this.#rules = rules
  }

  /** @throws {LockError} `unavailable` if the store fails or is late; or the reason of the signal. */
  async ask(
    claim: LockClaim,
    waits: boolean,
    signal: Signal | undefined,
  ): Promise<HeldLock | Taken> {
    const askedAtMs = this.clock.elapsed()
    const asking = this.#store.ask(claim, waits)
    const answer = await this.#answer(asking, signal).catch((error: unknown) => {
      // The caller gives up this claim now, and that message can overtake the question.
      void asking.then(() => this.leave(claim)).catch(() => false)
      throw error
    })
    throwIfAborted(this.closed)
    if (answer.is === 'taken') return answer
    const ttlMs = answer.session?.ttlMs ?? claim.ttlMs
    const held = answer.session === undefined ? claim : { ...claim, ttlMs }
    let answeredAtMs = this.clock.elapsed()
    let untilMs: Milliseconds | undefined = this.#rules.heldUntil(askedAtMs, answeredAtMs, ttlMs)
    // The answer of a session needs several questions, so the session can have more time left.
    if (answer.session !== undefined && untilMs <= answeredAtMs) {
      untilMs = await this.extend(held, signal)
      answeredAtMs = this.clock.elapsed()
    }
    if (untilMs !== undefined && answeredAtMs < untilMs) {
      return new HeldLock(held, answer, untilMs, this)
    }
    throw new LateAnswerError(
      `the lock of '${claim.resource}' came after ${answeredAtMs - askedAtMs} ms, but lasts only ${ttlMs} ms: choose a longer ttlMs`,
    )
  }

  /** Takes a lock that the store has handed over. If little time is left, another question gives it its full time. */
  takeOver(claim: LockClaim, handover: Handover, askedAtMs: Milliseconds): HeldLock | undefined {
    const nowMs = this.clock.elapsed()
    const untilMs = this.#rules.heldUntil(askedAtMs, nowMs, claim.ttlMs)
    if (untilMs - nowMs < claim.ttlMs / 2 || this.closed.aborted) return undefined
    return new HeldLock(claim, handover, untilMs, this)
  }

  async extend(claim: LockClaim, signal: Signal | undefined): Promise<Milliseconds | undefined> {
    throwIfAborted(this.closed)
    const askedAtMs = this.clock.elapsed()
    const isOurs = await this.#answer(this.#store.extend(claim), signal)
    if (!isOurs) return undefined
    return this.#rules.heldUntil(askedAtMs, this.clock.elapsed(), claim.ttlMs)
  }

  /**
   * Gives up a lock or a place in the queue. If the store fails, the client tries again in the
   * background: otherwise all others would wait until the time of the lock is over.
   */
  async leave(claim: LockClaim): Promise<boolean> {
    try {
      return await this.#answer(this.#store.leave(claim))
    } catch (error) {
      this.#leaveLater(claim).catch(() => undefined)
      throw error
    }
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    throwIfAborted(this.closed)
    return this.#answer(this.#store.holderOf(resource)).catch((error: unknown) => {
      throwIfAborted(this.closed)
      throw error
    })
  }

  /** Rejects when the locks are closed. */
  async #leaveLater(claim: LockClaim): Promise<void> {
    const pause = { signal: this.closed, background: true }
    for (let left = leaveAttempts; left > 0 || this.#store.hasSessions === true; left--) {
      await this.clock.sleep(claim.ttlMs / leaveAttempts, pause)
      const hasLeft = this.#answer(this.#store.leave(claim)).then(
        () => true,
        () => false,
      )
      if (await hasLeft) return
    }
  }

  #answer<Answer>(answer: Promise<Answer>, signal?: Signal): Promise<Answer> {
    const deadline = { clock: this.clock, timeoutMs: this.#answerMs, late: this.#late, signal }
    return withDeadline(answer.catch(fail), deadline)
  }

  readonly #late = (): LockError =>
    new LateAnswerError(`the store of the locks did not answer within ${this.#answerMs} ms`)
}

function fail(error: unknown): never {
  throw storeFailure('the store of the locks failed', error)
}
