import type { Milliseconds } from '@lockstep/process'

/** Measures how long a server was paused, from the lateness of its ticks. */
export class PauseDetector {
  readonly #allowedMs: Milliseconds
  #tickedAt: Milliseconds | undefined
  #totalMs: Milliseconds = 0

  constructor(tickMs: Milliseconds) {
    this.#allowedMs = 2 * tickMs
  }

  tick(now: Milliseconds): void {
    this.#totalMs = this.upTo(now)
    this.#tickedAt = now
  }

  /** The total pause time up to `now`. A pause counts as soon as it is over, even before the next tick. */
  upTo(now: Milliseconds): Milliseconds {
    return this.#totalMs + Math.max(0, now - (this.#tickedAt ?? now) - this.#allowedMs)
  }
}
