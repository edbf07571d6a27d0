import type { Milliseconds } from '@lockstep/process'

/**
 * Log time, a replicated clock. All nodes use it for events that depend on time, such as session expiry
 * (thesis §6.3).
 *
 * The leader writes this time into each entry, so it does not advance while no command is proposed. It runs
 * at the speed of the leader's clock. A new leader continues from the time of its last entry. So no wall
 * clock matters, and the time without a leader does not count: no event ever comes too early.
 */
export class LogTime {
  #baseTime: Milliseconds = 0
  #baseElapsed: Milliseconds = 0

  /**
   * A new leader continues from the time of its last entry, while its own clock shows `elapsed`.
   */
  lead(last: Milliseconds, elapsed: Milliseconds): void {
    this.#baseTime = last
    this.#baseElapsed = elapsed
  }

  /** The time when the leader's clock shows `elapsed`. */
  at(elapsed: Milliseconds): Milliseconds {
    return this.#baseTime + Math.max(0, elapsed - this.#baseElapsed)
  }
}
