/**
 * Token bucket: a rate limiter that allows short bursts.
 *
 * ```text
 *   perSecond new tokens ──▶ [ ● ● ● ○ ○ ]  never more than burst
 *                                  │
 *                     take ────────┴──▶ true: one token less
 *                                       false: the bucket is empty, so the caller is refused
 * ```
 *
 * A limit of ten a second must not refuse three calls that come at once after a quiet minute. The bucket
 * accumulates tokens while idle, up to `burst`. Over a long time no more than `perSecond` pass.
 *
 * When not to use it: for callers that should wait for their turn instead of being refused (see
 * `CommandQueue`).
 *
 * Lockstep uses it in `apps/playground/src/server/connection.ts` for the requests of a page, in
 * `apps/playground/src/server/live/guests.ts` for the actions of a guest, in
 * `packages/cluster/src/log/node-log.ts` for repeated log lines, and in
 * `apps/cli/src/idgen/service/id-service.ts` for ids over HTTP.
 */

/**
 * Starts with `burst` tokens and gains `perSecond` new ones every second. It never holds more than `burst`.
 * The caller passes the time, in milliseconds of a monotonic clock.
 *
 * @example
 * ```ts
 * import { TokenBucket } from '@lockstep/patterns/behavioral/token-bucket'
 *
 * const bucket = new TokenBucket(2, 1, 0)
 * const taken = [bucket.take(0), bucket.take(0), bucket.take(0), bucket.take(1_000)]
 * if (taken.join() !== 'true,true,false,true') throw new Error(taken.join())
 * ```
 */
export class TokenBucket {
  readonly #burst: number
  readonly #perSecond: number
  #tokens: number
  #refilledAt: number

  constructor(burst: number, perSecond: number, now: number) {
    this.#burst = burst
    this.#perSecond = perSecond
    this.#tokens = burst
    this.#refilledAt = now
  }

  /** Takes `count` tokens at time `now`. Takes nothing and returns `false` when there are fewer. */
  take(now: number, count = 1): boolean {
    const refill = (Math.max(0, now - this.#refilledAt) / 1000) * this.#perSecond
    this.#tokens = Math.min(this.#burst, this.#tokens + refill)
    this.#refilledAt = Math.max(this.#refilledAt, now)
    if (this.#tokens < count) return false
    this.#tokens -= count
    return true
  }
}
