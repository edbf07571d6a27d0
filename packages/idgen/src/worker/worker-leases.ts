import type { InterruptibleClock, Milliseconds } from '@lockstep/process'
import type { HighWaterMark } from '../high-water-mark.ts'

/**
 * A lease store: grants each worker id to one holder at a time. Implementations use a database, Redis or a
 * coordination service.
 */
export interface WorkerLeases {
  /**
   * Leases a free id below `workersMax`, which is the number of ids that the caller's layout has room for.
   * Resolves with `undefined` if all are held. Rejects with an `IdError`.
   */
  lend(workersMax?: number): Promise<LentWorker | undefined>
}

/** A granted lease on a worker id. */
export interface LentWorker {
  readonly workerId: number
  /** The lease's TTL, which the store counts from the grant or the last renewal. */
  readonly forMs: Milliseconds
  /** Renews the lease for the same TTL. Resolves with false if the id was released or may have another holder now. */
  renew(): Promise<boolean>
  /** Releases the id, so that others need not wait for the lease to expire. */
  release(): Promise<void>
  /**
   * The high-water mark of all holders of this id.
   *
   * The store saves the mark only for the current holder. A former holder gets `lease-lost`. This fences off
   * a holder that has not noticed that it lost the lease.
   */
  readonly mark: HighWaterMark
}

/** Options shared by the lease stores. */
export interface LeaseSettings {
  /**
   * The number of worker ids, counted from 0. Default: 1,024, which fits a Snowflake with 10 bits.
   */
  readonly workers?: number
  /** The lease TTL. Default: 10,000. */
  readonly leaseMs?: Milliseconds
  /**
   * A worker id whose mark is ahead of this clock is leased last, because its ids would have to wait.
   * Default: the clock of the system.
   */
  readonly clock?: Pick<InterruptibleClock, 'wall'>
}
