/** A run takes milliseconds, and says so when it ends. */
const silentSecondsMax = 8
const secondsMax = 120

/** Notices that a grader hangs. It counts its own ticks, so a machine that slept is no alarm. */
export class Watchdog {
  readonly #ticking: ReturnType<typeof setInterval>
  #silentSeconds = 0
  #seconds = 0

  constructor(alarm: (why: 'silent' | 'too-slow') => void) {
    this.#ticking = setInterval(() => {
      if (++this.#silentSeconds >= silentSecondsMax) alarm('silent')
      else if (++this.#seconds >= secondsMax) alarm('too-slow')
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
