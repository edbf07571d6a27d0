import {
  type AbortSignal,
  assert,
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  setAlarm,
  type Signal,
  systemClock,
  throwIfAborted,
} from '@lockstep/process'
import { onAbort } from '@lockstep/process/internal'
import { LockError } from './lock-error.ts'
import type { LockClaim, LockSession } from './lock-store.ts'
import type { Lock } from './locks.ts'

/** The store requests that a held lock needs from the client that acquired it. */
export interface HeldLockRequests {
  readonly clock: InterruptibleClock
  /** Aborted when the client is closed. */
  readonly closed: Signal
  /** Resolves with the new expiry, or `undefined` if the lock is lost. The signal aborts the wait. */
  extend(claim: LockClaim, signal: Signal): Promise<Milliseconds | undefined>
  /** Resolves with whether the lock was still this holder's. */
  leave(claim: LockClaim): Promise<boolean>
}

/** The fractions of the TTL after which a lock is renewed, and a failed renewal is retried. */
const extendAfter = 1 / 3
const retryAfter = 1 / 10

/** An acquired, reentrant lock that renews itself and detects its loss. The last handle to leave releases it. */
export class HeldLock {
  readonly resource: string
  readonly token: number
  readonly #claim: LockClaim
  readonly #requests: HeldLockRequests
  #untilMs: Milliseconds
  readonly #loss = new Cancellation()
  /** Stops the background work. The reason is a `LockError` if the lock did not last until its release. */
  readonly #end = new Cancellation()
  /** The number of unreleased handles. */
  #holdCount = 0

  constructor(
    claim: LockClaim,
    { token, session }: { readonly token: number; readonly session?: LockSession },
    untilMs: Milliseconds,
    requests: HeldLockRequests,
  ) {
    this.resource = claim.resource
    this.token = token
    this.#claim = claim
    this.#requests = requests
    this.#untilMs = untilMs
    this.#scheduleRenewal()
    if (session !== undefined) this.#watchSession(session.ended)
  }

  /**
   * After a blocked event loop, the holder runs before the timer that watches the expiry. A simulation relies on its
   * timers alone, because its views read the signal, and looking must not change a run.
   */
  get signal(): AbortSignal {
    if (this.#requests.clock === systemClock) this.#loseIfExpired()
    return this.#loss.signal
  }

  isHeld(): boolean {
    return !this.#end.aborted && this.#requests.clock.elapsed() < this.#untilMs
  }

  async extend(): Promise<void> {
    throwIfAborted(this.#loss)
    const untilMs = await this.#requests.extend(this.#claim, this.#loss)
    if (untilMs === undefined) this.#lose('it has another holder, or it has expired')
    else this.#untilMs = Math.max(this.#untilMs, untilMs)
    throwIfAborted(this.#loss)
  }

  /** Throws a `LockError` if the lock is lost or released. */
  enter(): LockHandle {
    throwIfAborted(this.#loss)
    if (this.#end.aborted) throw this.releasedError()
    this.#holdCount++
    return new LockHandle(this)
  }

  /**
   * Re-enters the lock. A reader cannot upgrade to a writer, because other readers may hold it.
   *
   * @throws {LockError} `invalid-option` or `lost`.
   */
  reenter(holdersMax: number): LockHandle {
    const allowed = this.#claim.holdersMax
    if (holdersMax >= allowed) return this.enter()
    const text = `the lock of '${this.resource}' may have ${allowed} holders, so nobody within it can ask for ${holdersMax}: give the same holdersMax, or release the lock first`
    throw new LockError('invalid-option', text)
  }

  async leave(): Promise<boolean> {
    assert(this.#holdCount > 0, 'a lock is left once for each entry')
    this.#holdCount--
    return this.#holdCount > 0 ? this.isHeld() : this.#release()
  }

  /** Calls the listener once the lock is released, or with the error once it is lost. */
  onEnd(listener: (loss: LockError | undefined) => void): void {
    const end = this.#end
    const ended = (): void => listener(end.reason instanceof LockError ? end.reason : undefined)
    if (end.aborted) ended()
    else end.addEventListener('abort', ended)
  }

  releasedError(): LockError {
    return this.#lostError('the lock was released')
  }

  async #release(): Promise<boolean> {
    assert(this.#loss.aborted || !this.#end.aborted, 'a lock is released once')
    const wasHeld = this.isHeld()
    this.#end.cancel(wasHeld ? undefined : this.#lostError('it expired before its release'))
    if (this.#loss.aborted) return false
    const wasOurs = await this.#requests.leave(this.#claim).catch(() => false)
    return wasHeld && wasOurs
  }

  /** Most locks are released before their first renewal, and so need only one timer. */
  #scheduleRenewal(): void {
    const { clock } = this.#requests
    // A lock whose grant arrived late has less time left.
    const pauseMs = extendAfter * Math.min(this.#claim.ttlMs, this.#untilMs - clock.elapsed())
    const begin = (): void => void this.#renewLoop()
    this.#end.addEventListener('abort', setAlarm(clock, pauseMs, begin, { background: true }))
  }

  async #renewLoop(): Promise<void> {
    assert(!this.#end.aborted, 'the alarm for the first extension ends with the lock')
    const { ttlMs } = this.#claim
    let pauseMs: Milliseconds
    void this.#watchExpiry()
    do {
      pauseMs = extendAfter * ttlMs
      await this.extend().catch(() => {
        pauseMs = retryAfter * ttlMs
      })
    } while (await this.#sleepWhileHeld(pauseMs))
  }

  /** Detects expiry even if the store does not respond. */
  async #watchExpiry(): Promise<void> {
    while (await this.#sleepWhileHeld(this.#untilMs - this.#requests.clock.elapsed()))
      this.#loseIfExpired()
  }

  #loseIfExpired(): void {
    if (this.#end.aborted || this.isHeld()) return
    this.#lose('it expired before it could be renewed')
    // The lock may not have expired in the store yet, so release it for the waiters.
    if (!this.#requests.closed.aborted) void this.#requests.leave(this.#claim).catch(() => false)
  }

  /** Marks the lock as lost as soon as its session ends. */
  #watchSession(ended: AbortSignal): void {
    const lose = (): void => this.#lose('the session with its store has ended')
    if (ended.aborted) lose()
    // Remove the listener, because a session can outlive very many locks.
    this.#end.addEventListener('abort', onAbort(ended, lose))
  }

  /** Sleeps, but not for longer than the lock is held. Resolves with whether it still is. */
  async #sleepWhileHeld(forMs: Milliseconds): Promise<boolean> {
    const signal = this.#end
    if (signal.aborted) return false
    // The sleep rejects when it is cancelled.
    await this.#requests.clock.sleep(forMs, { signal, background: true }).catch(() => undefined)
    return !signal.aborted
  }

  #lose(why: string): void {
    // A released lock does not count as lost.
    if (this.#end.aborted) return
    const loss = this.#lostError(why)
    this.#end.cancel(loss)
    this.#loss.cancel(loss)
  }

  #lostError(why: string): LockError {
    const text = `the lock of '${this.resource}' is lost, because ${why}: acquire it again`
    return new LockError('lost', text)
  }
}

/** The handle that each `acquire` returns: one hold of a reentrant lock. */
export class LockHandle implements Lock {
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

  /** Whether the lock has ended before this hold was released. */
  get isLost(): boolean {
    return this.#released === undefined && !this.held.isHeld()
  }

  isHeld(): boolean {
    return this.#released === undefined && this.held.isHeld()
  }

  async extend(): Promise<void> {
    if (this.#released !== undefined) throw this.held.releasedError()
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
