import type { AbortSignal, Milliseconds } from '@lockstep/process'

/** Options of a lock: its TTL, sharing and cancellation. */
export interface LockOptions {
  /**
   * The TTL: the lock expires after this time without a renewal. While the holder lives, the lock is renewed
   * in the background. From 100 ms to a day; 10 s by default. Where locks belong to a session, as in
   * ZooKeeper, the session timeout applies instead.
   */
  readonly ttlMs?: Milliseconds
  /**
   * The most concurrent holders that this caller allows. The smallest value among the holders applies. 1 by
   * default, so the lock is exclusive.
   *
   * If all callers pass 5, the lock is a semaphore of 5. If readers pass `Infinity` and writers the default,
   * it is a read-write lock. The queue is fair, so readers never starve writers.
   */
  readonly holdersMax?: number
  /** Aborts the call. The call then rejects with the signal's reason. */
  readonly signal?: AbortSignal
}

/** The lock options, with the wait timeout and reentrancy. */
export interface AcquireOptions extends LockOptions {
  /** The longest wait for other holders, or for a store that fails; at most a day. 10 s by default. */
  readonly waitMs?: Milliseconds
  /**
   * A lock that the caller already holds. If it is for this resource, the caller re-enters it immediately (a
   * reentrant lock), and it is free once every hold is released. `holdersMax` must not be lower than that
   * lock's.
   */
  readonly within?: Lock
}

/**
 * Locks by the name of the resource that they protect. Every kind of lock has this interface.
 *
 * A lock with a time to live cannot stop a holder that was paused for too long. Give `lock.token`
 * to the resource, and let the resource refuse tokens that are lower than one it has seen.
 */
export interface Locks {
  /**
   * Waits until the lock is free, and takes it. Callers get the lock in the order in which they began to
   * wait. A caller also waits through a failure of the store, such as a failover.
   *
   * @throws {LockError} `timeout` if others held the lock for `waitMs`. `unavailable` if the store still
   * fails after `waitMs`, and immediately if the failure is permanent.
   */
  acquire(resource: string, options?: AcquireOptions): Promise<Lock>
  /**
   * Takes the lock if it is free and nobody waits for it. Otherwise resolves with `undefined`.
   *
   * @throws {LockError} `unavailable` if the store fails.
   */
  tryAcquire(resource: string, options?: LockOptions): Promise<Lock | undefined>
  /**
   * Acquires the lock, does the work and releases the lock. Resolves with the result of the work.
   * The work should end when `lock.signal` is aborted.
   *
   * It also resolves if the lock was lost meanwhile, because the work has taken effect. The observer then gets `lost`.
   * Without an observer, the first such loss causes a warning.
   */
  using<Result>(resource: string, work: (lock: Lock) => Promise<Result>): Promise<Result>
  using<Result>(
    resource: string,
    options: AcquireOptions,
    work: (lock: Lock) => Promise<Result>,
  ): Promise<Result>
  /**
   * Returns a lock's holder, or `undefined` if it is free. The result can be stale when it arrives.
   *
   * @throws {LockError} `unavailable` if the store fails.
   */
  holderOf(resource: string): Promise<Holder | undefined>
  /**
   * Closes the connections that the locks have opened. Waiters reject with `unavailable`. Held locks expire
   * with their TTL or their session.
   */
  close(): Promise<void>
}

/** The holder of a lock. */
export interface Holder {
  /** The option `client` of the locks that acquired it. */
  readonly client: string
  /** The fencing token of the lock. */
  readonly token: number
}

/** A lock that was acquired. */
export interface Lock {
  readonly resource: string
  /**
   * The fencing token: an integer above the tokens of all earlier holders. The resource refuses tokens that
   * are lower than one it has seen. Holders that share the lock have equal tokens.
   */
  readonly token: number
  /** Aborted with a `LockError` when the lock is lost. A release does not abort it. */
  readonly signal: AbortSignal
  /**
   * Whether the lock is still held, by the clock of this process. The result can be stale before the next
   * line runs, so only the token protects a write.
   */
  isHeld(): boolean
  /**
   * Renews the lock for its full TTL. This also happens in the background.
   *
   * @throws {LockError} `lost` if the lock has another holder, and `unavailable` if the store fails.
   */
  extend(): Promise<void>
  /**
   * Releases the lock. Never rejects, and may be called more than once.
   *
   * Resolves with false if the lock was lost before, or if the store did not respond. In the second case the
   * client retries in the background until the lock expires.
   */
  release(): Promise<boolean>
  /** Releases the lock at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void>
}
