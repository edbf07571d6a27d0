import type { Milliseconds } from '@lockstep/process'
import { guardedObserver } from '@lockstep/process/async'
import type { IdErrorCode } from './id-error.ts'

/** Why a generator let a caller wait. */
export type WaitReason = Extract<IdErrorCode, 'clock-behind' | 'exhausted' | 'unavailable'>

/**
 * Gets the metrics of a generator. All hooks are optional.
 *
 * The generator calls them in the middle of its work, so they must return quickly. If one throws,
 * the generator goes on.
 */
export interface IdObserver {
  /** This many ids were given. A generator may report many ids together, and later. */
  issued?(count: number): void
  /** A caller had to wait this long. */
  waited?(forMs: Milliseconds, why: WaitReason): void
  /** A caller got an `IdError`. */
  refused?(code: IdErrorCode): void
  /**
   * The clock was ahead by this, and ids follow it back. They are unique, but later ids sort before
   * earlier ones.
   */
  turnedBack?(byMs: Milliseconds): void
  /** A `LeasedSnowflake` makes its ids with this worker id from now on. */
  leased?(workerId: number): void
  /** The lender says that a `LeasedSnowflake` has lost this worker id. It asks for another one. */
  leaseLost?(workerId: number): void
  /** The source of the ids answered a request after this time. */
  loaded?(afterMs: Milliseconds): void
}

/** An observer that cannot harm its generator. Without an observer, an id costs no call at all. */
export function guardedIdObserver(observer: IdObserver | undefined): IdObserver | undefined {
  return (
    observer &&
    guardedObserver(observer, [
      'issued',
      'waited',
      'refused',
      'turnedBack',
      'leased',
      'leaseLost',
      'loaded',
    ])
  )
}
