import type { Progress } from './report.ts'

/** A healthy grader sends several heartbeats a second. */
const silentSecondsMax = 8
/** The extended search does not count, because it has a budget of its own. */
const secondsMax = 600
/** A blocked grader uses no CPU, so each tick counts as at least this fraction of a second. */
const shareMin = 0.1

/**
 * Detects a grader that hangs in uninstrumented code, such as a regular expression. It counts its own ticks,
 * so system sleep raises no alarm. With `cpuSeconds`, each tick is weighted by the CPU time used.
 */
export class Watchdog {
  readonly #ticking: ReturnType<typeof setInterval>
  #silentSeconds = 0
  #seconds = 0
  #isExtended = false

  constructor(alarm: (why: 'silent' | 'too-slow') => void, cpuSeconds?: () => number) {
    let before = cpuSeconds?.() ?? 0
    this.#ticking = setInterval(() => {
      const now = cpuSeconds?.() ?? before + 1
      const share = Math.min(1, Math.max(shareMin, now - before))
      before = now
      this.#silentSeconds += share
      if (!this.#isExtended) this.#seconds += share
      if (this.#silentSeconds >= silentSecondsMax) alarm('silent')
      else if (this.#seconds >= secondsMax) alarm('too-slow')
    }, 1000)
  }

  /** Records a heartbeat. */
  feed({ stage }: Progress): void {
    this.#isExtended = stage === 'extended'
    this.#silentSeconds = 0
  }

  stop(): void {
    clearInterval(this.#ticking)
  }
}
