import type { InterruptibleClock, SleepOptions } from '@lockstep/process'
import { settled } from '@lockstep/testing/settled'

interface Sleeper {
  readonly dueMs: number
  readonly wake: () => void
}

/** A clock that a test controls. Time passes with each reading, during a sleep, and by `pass`. */
export class TestClock implements InterruptibleClock {
  /** The time that each reading takes. */
  readMs: number
  #elapsedMs = 0
  #offsetMs: number
  #sleepers: Sleeper[] = []

  constructor(wallMs: number, readMs = 0) {
    this.#offsetMs = wallMs
    this.readMs = readMs
  }

  wall(): number {
    this.#elapsedMs += this.readMs
    return this.shows
  }

  elapsed(): number {
    return this.#elapsedMs
  }

  /** The time of the wall clock. No time passes for this. */
  get shows(): number {
    return Math.floor(this.#offsetMs + this.#elapsedMs)
  }

  /**
   * Lets the time of the sleep pass. A background sleep waits until time passes for another reason.
   */
  async sleep(after: number, { background = false }: SleepOptions = {}): Promise<void> {
    if (background) {
      await new Promise<void>((wake) => {
        this.#sleepers.push({ dueMs: this.#elapsedMs + after, wake })
      })
      return
    }
    // Other work of the same instant runs first.
    await Promise.resolve()
    this.pass(Math.max(after, 0.01))
    await settled()
  }

  /** Lets time pass. */
  pass(ms: number): void {
    this.#elapsedMs += ms
    const due = this.#sleepers.filter(({ dueMs }) => dueMs <= this.#elapsedMs)
    this.#sleepers = this.#sleepers.filter(({ dueMs }) => dueMs > this.#elapsedMs)
    for (const { wake } of due.toSorted((a, b) => a.dueMs - b.dueMs)) wake()
  }

  /** Sets the wall clock forward or back. */
  step(ms: number): void {
    this.#offsetMs += ms
  }
}
