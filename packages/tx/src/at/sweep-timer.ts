import { type Milliseconds, systemClock } from '@lockstep/process'

const sweepEveryMs: Milliseconds = 60_000

/** Says which scans of recovery also remove the images of old rollbacks: the first, and then one each minute. */
export class SweepTimer {
  #next: Milliseconds = Number.NEGATIVE_INFINITY

  isDue(): boolean {
    const now = systemClock.elapsed()
    if (now < this.#next) return false
    this.#next = now + sweepEveryMs
    return true
  }
}
