/**
 * Locks over any store.
 *
 * The store grants a lock for a time, and gives each grant a higher token. The client does the rest:
 * it waits for its turn, extends the lock while the holder works, and tells the holder of a loss.
 *
 * What a lock promises: at every moment at most one holder sees `isHeld()` return true, or as many as
 * all of them allow. This needs a store that forgets no lock, and clocks whose rates differ by less
 * than 1 %. A holder that was paused can still send a write after its time. Only the token stops that
 * write, at the resource (Kleppmann, 'How to do distributed locking', 2016).
 */
import {
  type AbortSignal,
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  type Randomness,
  type Signal,
  systemClock,
  systemRandomness,
  throwIfAborted,
} from '@lockstep/process'
import { option, withDeadline } from '@lockstep/process/async'
import {
  checkedClient,
  checkedHoldersMax,
  checkedResource,
  checkedTtl,
  checkedWait,
} from './claim.ts'
import { EnteredLock, HeldLock, type LockKeeper } from './held-lock.ts'
import { Listening } from './listening.ts'
import { closedError, LockError, storeFailure } from './lock-error.ts'
import type { LockAnswer, LockClaim, LockStore } from './lock-store.ts'
import type { AcquireOptions, Holder, Lock, LockOptions, Locks } from './locks.ts'
import { anyDuration, checkLockOptions } from './options.ts'
import { type LockRules, soundLock } from './rules.ts'
import { Turns } from './turns.ts'

/** The options that locks of every store have. */
export interface ClientOptions {
  /** How long the client waits for each answer of the store. 2 s by default. */
  readonly answerMs?: Milliseconds
  /** Default: the clock of this machine. */
  readonly clock?: InterruptibleClock
  /**
   * The name by which `holderOf` and elections show this client. It is only a label: clients with the
   * same name still exclude each other. Default: a random UUID.
   */
  readonly client?: string
  /** What tells this client from all others. Default: the platform's secure source. Simulations give theirs. */
  readonly randomness?: Randomness
}

/** The options of `storedLocks`. */
export interface StoredLocksOptions extends ClientOptions {
  readonly store: LockStore
}

const ttlMsUsual: Milliseconds = 10_000
const waitMsUsual: Milliseconds = 10_000
const answerMsUsual: Milliseconds = 2_000

/** A holder in the queue asks by itself when this share of its time has passed. */
const askAfter = 1 / 3

/** How often a client tries to give up a lock before the lock has ended by itself. */
const leaveAttempts = 10

/** Only clients with the same name must differ in these random bytes. */
const instanceBytes = 8

type Work<Result> = (lock: Lock) => Promise<Result>

/** Makes locks of a store of your own. */
export function storedLocks(options: StoredLocksOptions): Locks & AsyncDisposable {
  return new StoredLocks(options)
}

/** Locks that are kept in a `LockStore`. */
export class StoredLocks implements Locks {
  readonly #store: LockStore
  readonly #clock: InterruptibleClock
  readonly #answerMs: Milliseconds
  readonly #rules: LockRules
  readonly #client: string
  /** Differs between any two objects, also in two incarnations of one program. */
  readonly #instance: string
  readonly #turns: Turns
  readonly #keeper: LockKeeper
  #holders = 0
  readonly #closed = new Cancellation()
  readonly #listening: Listening

  constructor(options: StoredLocksOptions, rules: LockRules = soundLock) {
    checkLockOptions(options, {
      store: option.required(option.having('ask')),
      answerMs: anyDuration,
      clock: option.having('elapsed', 'sleep'),
      client: option.text,
      randomness: option.having('draw'),
    })
    const {
      store,
      clock = systemClock,
      answerMs = answerMsUsual,
      randomness = systemRandomness,
    } = options
    this.#store = store
    this.#clock = clock
    this.#answerMs = answerMs
    this.#rules = rules
    this.#client = checkedClient(options.client ?? drawUuid(randomness))
    this.#instance = drawDigits(randomness, instanceBytes)
    this.#turns = new Turns(clock)
    this.#listening = new Listening(store, this.#client, this.#turns, clock)
    this.#keeper = {
      clock,
      closed: this.#closed,
      extend: (claim, signal) => this.#extend(claim, signal),
      leave: (claim) => this.#leave(claim),
    }
  }

  async acquire(resource: string, options: AcquireOptions = {}): Promise<Lock> {
    const { within } = options
    if (within instanceof EnteredLock && within.resource === resource) {
      options.signal?.throwIfAborted()
      return within.held.enterAgain(checkedHoldersMax(options.holdersMax ?? 1))
    }
    const claim = this.#claim(resource, options)
    const waitMs = checkedWait(options.waitMs ?? waitMsUsual)
    const beganMs = this.#clock.elapsed()
    const { signal } = options
    return this.#orGiveUp(claim, async () => {
      const turn = this.#turns.expect(claim.holder)
      for (;;) {
        const askedAtMs = this.#clock.elapsed()
        const answer = await this.#ask(claim, waitMs > 0, signal)
        if (answer instanceof HeldLock) return answer.enter()
        const leftMs = beganMs + waitMs - this.#clock.elapsed()
        if (leftMs <= 0) throw timeout(resource, waitMs)
        this.#listening.begin()
        const pollMs = this.#listening.nextPollMs()
        await turn.wait(Math.min(leftMs, pollMs, answer.againMs, claim.ttlMs * askAfter), signal)
        const { handover } = turn
        if (handover === undefined || handover.stamp !== answer.stamp) continue
        const nowMs = this.#clock.elapsed()
        const untilMs = this.#rules.heldUntil(askedAtMs, nowMs, claim.ttlMs)
        // If little time is left, another question gives the lock its full time.
        if (untilMs - nowMs < claim.ttlMs / 2) continue
        return new HeldLock(claim, handover, untilMs, this.#keeper).enter()
      }
    })
  }

  async tryAcquire(resource: string, options: LockOptions = {}): Promise<Lock | undefined> {
    const claim = this.#claim(resource, options)
    const answer = await this.#orGiveUp(claim, () => this.#ask(claim, false, options.signal))
    return answer instanceof HeldLock ? answer.enter() : undefined
  }

  async using<Result>(
    resource: string,
    ...rest: [Work<Result>] | [AcquireOptions, Work<Result>]
  ): Promise<Result> {
    const [options, work] = rest.length === 1 ? [{}, ...rest] : rest
    const lock = await this.acquire(resource, options)
    try {
      return await work(lock)
    } finally {
      await lock.release()
    }
  }

  async holderOf(resource: string): Promise<Holder | undefined> {
    return this.#answer(this.#store.holderOf(checkedResource(resource))).catch((error: unknown) => {
      throwIfAborted(this.#closed)
      throw error
    })
  }

  close(): Promise<void> {
    this.#closed.cancel(closedError())
    this.#listening.end()
    this.#turns.wakeAll()
    return this.#store.close()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  #claim(resource: string, { ttlMs = ttlMsUsual, holdersMax = 1 }: LockOptions): LockClaim {
    return {
      resource: checkedResource(resource),
      holder: this.#rules.holderName(this.#client, this.#instance, ++this.#holders),
      ttlMs: checkedTtl(ttlMs),
      holdersMax: checkedHoldersMax(holdersMax),
    }
  }

  /** If the caller gets no lock, it leaves none behind: the store may have granted it unheard. */
  async #orGiveUp<Got>(claim: LockClaim, attempt: () => Promise<Got>): Promise<Got> {
    try {
      return await attempt()
    } catch (error) {
      void this.#keeper.leave(claim).catch(() => false)
      throw error
    } finally {
      this.#turns.forget(claim.holder)
    }
  }

  async #ask(
    claim: LockClaim,
    waits: boolean,
    signal: AbortSignal | undefined,
  ): Promise<HeldLock | Extract<LockAnswer, { is: 'taken' }>> {
    signal?.throwIfAborted()
    throwIfAborted(this.#closed)
    const askedAtMs = this.#clock.elapsed()
    const asking = this.#store.ask(claim, waits)
    const answer = await this.#answer(asking, signal).catch((error: unknown) => {
      // The caller gives up now, and that message can overtake the question.
      void asking.then(() => this.#leave(claim)).catch(() => false)
      throw error
    })
    if (answer.is === 'taken') return answer
    const ttlMs = answer.session?.ttlMs ?? claim.ttlMs
    const held = { ...claim, ttlMs }
    let untilMs: Milliseconds | undefined = this.#rules.heldUntil(
      askedAtMs,
      this.#clock.elapsed(),
      ttlMs,
    )
    // The answer of a session needs several questions, so the session can have more time left.
    if (answer.session !== undefined && untilMs <= this.#clock.elapsed()) {
      untilMs = await this.#extend(held, signal)
    }
    const answeredAtMs = this.#clock.elapsed()
    if (untilMs !== undefined && answeredAtMs < untilMs) {
      return new HeldLock(held, answer, untilMs, this.#keeper)
    }
    const text = `the lock of '${claim.resource}' came after ${answeredAtMs - askedAtMs} ms, but lasts only ${ttlMs} ms: choose a longer ttlMs`
    throw new LockError('unavailable', text)
  }

  async #extend(claim: LockClaim, signal: Signal | undefined): Promise<Milliseconds | undefined> {
    throwIfAborted(this.#closed)
    const askedAtMs = this.#clock.elapsed()
    const isOurs = await this.#answer(this.#store.extend(claim), signal)
    if (!isOurs) return undefined
    return this.#rules.heldUntil(askedAtMs, this.#clock.elapsed(), claim.ttlMs)
  }

  /**
   * Gives up a lock or a place in the queue. If the store fails, the client tries again in the
   * background: otherwise all others would wait until the time of the lock is over.
   */
  async #leave(claim: LockClaim): Promise<boolean> {
    try {
      return await this.#answer(this.#store.leave(claim))
    } catch (error) {
      this.#leaveLater(claim).catch(() => undefined)
      throw error
    }
  }

  /** Rejects when the locks are closed. */
  async #leaveLater(claim: LockClaim): Promise<void> {
    const pause = { signal: this.#closed, background: true }
    for (let left = leaveAttempts; left > 0 || this.#store.hasSessions === true; left--) {
      await this.#clock.sleep(claim.ttlMs / leaveAttempts, pause)
      const hasLeft = this.#answer(this.#store.leave(claim)).then(
        () => true,
        () => false,
      )
      if (await hasLeft) return
    }
  }

  /**
   * A store that hangs must not let its callers hang.
   *
   * @throws {LockError} `unavailable` if the store fails or is late; or the reason of the signal.
   */
  #answer<Answer>(answer: Promise<Answer>, signal?: Signal): Promise<Answer> {
    const deadline = { clock: this.#clock, timeoutMs: this.#answerMs, late: this.#late, signal }
    return withDeadline(answer.catch(fail), deadline)
  }

  readonly #late = (): LockError =>
    new LockError(
      'unavailable',
      `the store of the locks did not answer within ${this.#answerMs} ms`,
    )
}

function fail(error: unknown): never {
  throw storeFailure('the store of the locks failed', error)
}

/** A UUID of version 4. */
function drawUuid(randomness: Randomness): string {
  return drawDigits(randomness, 15).replace(/(.{8})(.{4})(.{3})(.{3})/, '$1-$2-4$3-8$4-')
}

function drawDigits(randomness: Randomness, byteCount: number): string {
  const bytes = new Uint8Array(byteCount)
  randomness.draw(bytes)
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
}

function timeout(resource: string, waitMs: Milliseconds): LockError {
  const text = `others held the lock of '${resource}' for ${waitMs} ms: try again, or wait longer`
  return new LockError('timeout', text)
}
