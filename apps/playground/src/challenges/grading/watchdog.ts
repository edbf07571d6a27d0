/** A grader shows a sign of life after some milliseconds of work. */
const silentSecondsMax = 8
const secondsMax = 600
/** A grader that waits for something uses no CPU, so a second counts for at least this much. */
const shareMin = 0.1

/**
 * Notices a grader that hangs where no step is counted, such as in a regular expression. It counts its own ticks,
 * so a machine that slept is no alarm. With `cpuSeconds`, a tick counts only as far as the grader got to run in it.
 */
export class Watchdog {
  readonly #ticking: ReturnType<typeof setInterval>
  #silentSeconds = 0
  #seconds = 0

  constructor(alarm: (why: 'silent' | 'too-slow') => void, cpuSeconds?: () => number) {
    let before = cpuSeconds?.() ?? 0
    this.#ticking = setInterval(() => {
      const now = cpuSeconds?.() ?? before + 1
      const share = Math.min(1, Math.max(shareMin, now - before))
      before = now
      this.#silentSeconds += share
      this.#seconds += share
      if (this.#silentSeconds >= silentSecondsMax) alarm('silent')
      else if (this.#seconds >= secondsMax) alarm('too-slow')
    }, 1000)
  }

  /** The grader has shown a sign of life. */
  feed(): void {
    this.#silentSeconds = 0
  }

  stop(): void {
    clearInterval(this.#ticking)
  }
}
