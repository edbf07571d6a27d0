import type { Milliseconds } from '@lockstep/process'
import type { HighWaterMark } from './high-water-mark.ts'

/**
 * A renewable lease on a worker id, granted by a database, Redis or a coordination service.
 *
 * The lease store does not reassign the id before `heldUntilMs` has passed at the holder, even if messages
 * are lost or delayed: the holder counts from its request, and the store from its later response.
 */
export interface WorkerLease {
  /** The number that goes into ids. It never changes. A lost lease stays lost. */
  readonly workerId: number
  /**
   * The time until which ids may be made, in `elapsed` time of the holder's clock. Each renewal
   * raises it.
   */
  heldUntilMs(): Milliseconds
  /** The high-water mark of this worker id's earlier holders, kept by the lease store. */
  readonly mark?: HighWaterMark
}
