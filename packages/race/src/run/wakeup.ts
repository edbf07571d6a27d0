import type { InterruptibleClock } from '@lockstep/process'
import { Wakeup as Sleeper } from '@lockstep/process/internal'

/** Not every condition has an event, such as a thread that stops computing. */
const sleepMsMax = 50

/** Lets one loop sleep until something happens. Each wait rejects once the signal has aborted. */
export class Wakeup {
  readonly #clock: InterruptibleClock
  readonly #signal: AbortSignal
  readonly #sleeper: Sleeper
  #count = 0

  constructor({ clock, signal }: { clock: InterruptibleClock; signal: AbortSignal }) {
    this.#clock = clock
    this.#signal = signal
    this.#sleeper = new Sleeper(clock)
  }

  /** How many events there have been. */
  get count(): number {
    return this.#count
  }

  notify(): void {
    this.#count++
    this.#sleeper.notify()
  }

  /** Resolves at the next event, and after `ms` at the latest. */
  async next(ms: number): Promise<void> {
    await this.#sleeper.sleep(Math.max(1, Math.min(ms, sleepMsMax)))
    this.#signal.throwIfAborted()
  }

  /** Returns whether the condition came true in time. */
  async until(condition: () => boolean, ms: number): Promise<boolean> {
    const deadline = this.#clock.elapsed() + ms
    while (!condition() && this.#clock.elapsed() < deadline)
      await this.next(deadline - this.#clock.elapsed())
    return condition()
  }

  async sleep(ms: number): Promise<void> {
    await this.until(() => false, ms)
  }
}
