import {
  type AbortSignal,
  assert,
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  setAlarm,
  type Signal,
  throwIfAborted,
} from '@lockstep/process'
import { onAbort } from './abort-listeners.ts'
import { LockError } from './lock-error.ts'
import type { LockClaim, LockSession } from './lock-store.ts'
import type { Lock } from './locks.ts'

/** What a held lock asks its store, through the client that acquired it. */
export interface LockKeeper {
  readonly clock: InterruptibleClock
  /** Aborted when the client is closed. */
  readonly closed: Signal
  /**
   * Resolves with the new end of the lock, or with `undefined` if the lock is lost. The signal ends
   * the wait for the store.
   */
  extend(claim: LockClaim, signal: Signal): Promise<Milliseconds | undefined>
  /** Resolves with whether the lock was still this holder's. */
  leave(claim: LockClaim): Promise<boolean>
}

/** A lock is extended when this share of its time has passed, and a failed attempt is repeated sooner. */
const extendAfter = 1 / 3
const retryAfter = 1 / 10

/**
 * A lock that was acquired. It extends itself in the background, and notices when it is lost. Its holder
 * can enter it several times, and the last one who leaves releases it.
 */
export class HeldLock {
  readonly resource: string
  readonly token: number
  readonly #claim: LockClaim
  readonly #keeper: LockKeeper
  #untilMs: Milliseconds
  readonly #loss = new Cancellation()
  /** Ends the work in the background. */
  readonly #end = new Cancellation()
  /** How many have entered this lock and not left it. */
  #inside = 0

  constructor(
    claim: LockClaim,
    { token, session }: { readonly token: number; readonly session?: LockSession },
    untilMs: Milliseconds,
    keeper: LockKeeper,
  ) {
    this.resource = claim.resource
    this.token = token
    this.#claim = claim
    this.#keeper = keeper
    this.#untilMs = untilMs
    this.#extendLater()
    if (session !== undefined) this.#watchSession(session.ended)
  }

  get signal(): AbortSignal {
    return this.#loss.signal
  }

  isHeld(): boolean {
    return !this.#end.aborted && this.#keeper.clock.elapsed() < this.#untilMs
  }

  async extend(): Promise<void> {
    throwIfAborted(this.#loss)
    const untilMs = await this.#keeper.extend(this.#claim, this.#loss)
    if (untilMs === undefined) this.#lose('it has another holder, or its time was over')
    else this.#untilMs = Math.max(this.#untilMs, untilMs)
    throwIfAborted(this.#loss)
  }

  /** Throws a `LockError` if the lock is lost or released. */
  enter(): EnteredLock {
    throwIfAborted(this.#loss)
    if (this.#end.aborted) throw this.released()
    this.#inside++
    return new EnteredLock(this)
  }

  /**
   * Enters for a caller who allows so many holders. A reader cannot become a writer, because other readers
   * may be inside.
   *
   * @throws {LockError} `invalid-option` or `lost`.
   */
  enterAgain(holdersMax: number): EnteredLock {
    const allowed = this.#claim.holdersMax
    if (holdersMax >= allowed) return this.enter()
    const text = `the lock of '${this.resource}' may have ${allowed} holders, so nobody within it can ask for ${holdersMax}: give the same holdersMax, or release the lock first`
    throw new LockError('invalid-option', text)
  }

  async leave(): Promise<boolean> {
    assert(this.#inside > 0, 'a lock is left once for each entry')
    this.#inside--
    return this.#inside > 0 ? this.isHeld() : this.#release()
  }

  released(): LockError {
    return this.#lost('the lock was released')
  }

  async #release(): Promise<boolean> {
    assert(this.#loss.aborted || !this.#end.aborted, 'a lock is released once')
    const wasHeld = this.isHeld()
    this.#end.cancel()
    if (this.#loss.aborted) return false
    const wasOurs = await this.#keeper.leave(this.#claim).catch(() => false)
    return wasHeld && wasOurs
  }

  /** Most locks are released before their first extension, and so need only one alarm. */
  #extendLater(): void {
    const { clock } = this.#keeper
    // A lock that came late has less time left.
    const pauseMs = extendAfter * Math.min(this.#claim.ttlMs, this.#untilMs - clock.elapsed())
    const begin = (): void => void this.#extendAlways()
    this.#end.addEventListener('abort', setAlarm(clock, pauseMs, begin, { background: true }))
  }

  async #extendAlways(): Promise<void> {
    assert(!this.#end.aborted, 'the alarm for the first extension ends with the lock')
    const { ttlMs } = this.#claim
    let pauseMs: Milliseconds
    void this.#watchTime()
    do {
      pauseMs = extendAfter * ttlMs
      await this.extend().catch(() => {
        pauseMs = retryAfter * ttlMs
      })
    } while (await this.#slept(pauseMs))
  }

  /** Notices the end of the lock even if the store does not answer. */
  async #watchTime(): Promise<void> {
    while (await this.#slept(this.#untilMs - this.#keeper.clock.elapsed())) {
      if (this.isHeld()) continue
      this.#lose('its time was over before it could be extended')
      // The store may still count. Nobody has to wait for the rest.
      if (!this.#keeper.closed.aborted) await this.#keeper.leave(this.#claim).catch(() => false)
    }
  }

  /** Notices the end of the session at once. */
  #watchSession(ended: AbortSignal): void {
    const lose = (): void => this.#lose('the session with its store has ended')
    if (ended.aborted) lose()
    // A session can outlive very many locks.
    this.#end.addEventListener('abort', onAbort(ended, lose))
  }

  /** Sleeps, but not for longer than the lock is held. Resolves with whether it still is. */
  async #slept(forMs: Milliseconds): Promise<boolean> {
    const signal = this.#end
    if (signal.aborted) return false
    // The sleep rejects when it is ended early.
    await this.#keeper.clock.sleep(forMs, { signal, background: true }).catch(() => undefined)
    return !signal.aborted
  }

  #lose(why: string): void {
    // After a release the lock is not lost but given back.
    if (this.#end.aborted) return
    this.#end.cancel()
    this.#loss.cancel(this.#lost(why))
  }

  #lost(why: string): LockError {
    const text = `the lock of '${this.resource}' is lost, because ${why}: acquire it again`
    return new LockError('lost', text)
  }
}

/** What each call of `acquire` gives: a way into a lock, which ends with its release. */
export class EnteredLock implements Lock {
  readonly held: HeldLock
  #released: Promise<boolean> | undefined

  constructor(held: HeldLock) {
    this.held = held
  }

  get resource(): string {
    return this.held.resource
  }

  get token(): number {
    return this.held.token
  }

  get signal(): AbortSignal {
    return this.held.signal
  }

  isHeld(): boolean {
    return this.#released === undefined && this.held.isHeld()
  }

  async extend(): Promise<void> {
    if (this.#released !== undefined) throw this.held.released()
    await this.held.extend()
  }

  release(): Promise<boolean> {
    this.#released ??= this.held.leave()
    return this.#released
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.release()
  }
}
