/**
 * Lets one process coordinate, while others with the same name stand by.
 *
 * The holder increments a version in the log three times in each lease. A standby takes over once it has seen
 * the same version for a whole lease. Each side measures with its own clock, and the holder begins to count
 * earlier. So the holder stops recovering before the standby begins.
 *
 * Atomicity does not depend on the lease: the log refuses every decision of an earlier incarnation.
 *
 * Source: Gray and Cheriton, 'Leases', 1989.
 */
import {
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  type Signal,
} from '@lockstep/process'
import type { LeaseState } from '../core/decision-log.ts'

/** Options for taking over a shared decision log. */
export interface LeaseOptions {
  /**
   * `Coordinator.open` waits until the former coordinator has been silent for this time. All processes with
   * one name need the same value. Without it, a process takes over immediately.
   */
  readonly leaseMs?: Milliseconds
  /** Ends the wait for the lease. `Coordinator.open` rejects with its reason. */
  readonly signal?: Signal
}

interface LeaseRecord<Incarnation> {
  /** Changes with each new incarnation and each renewal. It is 0 before the first incarnation. */
  version(): Promise<number>
  /** Begins an incarnation, unless the version has changed. */
  begin(version: number): Promise<Incarnation | undefined>
  /** Returns false if another incarnation has begun. */
  renew(): Promise<boolean>
}

/** The lease of one incarnation of a coordinator. */
export class Lease {
  readonly #clock: InterruptibleClock
  readonly #options: LeaseOptions
  readonly #ending = new Cancellation()
  #renewing: Promise<void> | undefined
  #until: Milliseconds = 0
  #isLost = false

  constructor(clock: InterruptibleClock, options: LeaseOptions) {
    this.#clock = clock
    this.#options = options
  }

  get state(): LeaseState {
    if (this.#isLost) return 'lost'
    return this.#clock.elapsed() < this.#until ? 'held' : 'expired'
  }

  /** Aborted by `end`. */
  get ending(): Signal {
    return this.#ending
  }

  /** Waits until the lease is free, begins an incarnation, and renews the lease until `end`. */
  async acquire<Incarnation>(record: LeaseRecord<Incarnation>): Promise<Incarnation> {
    const { leaseMs } = this.#options
    for (;;) {
      const version = await this.#expiredVersion(record)
      const sentAt = this.#clock.elapsed()
      const incarnation = await record.begin(version)
      if (incarnation === undefined) continue
      this.#until = sentAt + (leaseMs ?? Number.POSITIVE_INFINITY)
      if (leaseMs !== undefined) this.#renewing = this.#renew(record, leaseMs)
      return incarnation
    }
  }

  async end(): Promise<void> {
    this.#ending.cancel()
    await this.#renewing
  }

  async #expiredVersion(record: LeaseRecord<unknown>): Promise<number> {
    const { leaseMs, signal } = this.#options
    let seen = await record.version()
    if (leaseMs === undefined || seen === 0) return seen
    let since = this.#clock.elapsed()
    while (this.#clock.elapsed() < since + leaseMs) {
      await this.#clock.sleep(leaseMs / 3, signal && { signal })
      // While the log is down, the holder cannot renew either, so the wait restarts.
      const version = await record.version().catch(() => undefined)
      if (version !== seen) since = this.#clock.elapsed()
      seen = version ?? seen
    }
    return seen
  }

  async #renew(record: LeaseRecord<unknown>, leaseMs: Milliseconds): Promise<void> {
    while (!this.#ending.aborted && !this.#isLost) {
      try {
        await this.#clock.sleep(leaseMs / 3, { signal: this.#ending, background: true })
        const sentAt = this.#clock.elapsed()
        this.#isLost = !(await record.renew())
        this.#until = sentAt + leaseMs
      } catch {
        // The lease expires, unless a later renewal succeeds.
      }
    }
  }
}
