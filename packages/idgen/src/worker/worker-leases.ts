import type { InterruptibleClock, Milliseconds } from '@lockstep/process'
import type { HighWaterMark } from '../high-water-mark.ts'

/**
 * Lends worker ids, each to one holder at a time. Implementations use a database, Redis or a
 * coordination service.
 */
export interface WorkerLeases {
  /**
   * Lends a free id below `workersMax`, which is the number of ids that the caller's layout has room for.
   * Resolves with `undefined` if all are held. Rejects with an `IdError`.
   */
  lend(workersMax?: number): Promise<LentWorker | undefined>
}

/** A worker id that was lent. */
export interface LentWorker {
  readonly workerId: number
  /**
   * The length of the lease. The lender counts from the moment at which it lends or renews the id.
   */
  readonly forMs: Milliseconds
  /**
   * Renews the lease for the same time. Resolves with false if the id was given back or may have
   * another holder now.
   */
  renew(): Promise<boolean>
  /** Gives the id back, so that others need not wait until the lease ends. */
  release(): Promise<void>
  /**
   * The time up to which holders of this id have made ids.
   *
   * The lender saves the mark only for the current holder. A former holder gets `lease-lost`. This
   * fences off a holder that has not noticed that it lost the lease.
   */
  readonly mark: HighWaterMark
}

/** Says how a lender lends. */
export interface LeaseSettings {
  /**
   * The number of worker ids, counted from 0. Default: 1,024, which fits a Snowflake with 10 bits.
   */
  readonly workers?: number
  /** The length of a lease in milliseconds if it is not renewed. Default: 10,000. */
  readonly leaseMs?: Milliseconds
  /**
   * A worker id whose mark is ahead of this clock is lent last, because its ids would have to wait.
   * Default: the clock of the system.
   */
  readonly clock?: Pick<InterruptibleClock, 'wall'>
}
