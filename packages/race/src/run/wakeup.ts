import type { InterruptibleClock } from '@lockstep/process'
import { Wakeup as Sleeper } from '@lockstep/process/internal'

/** What a wait needs of the search. */
export interface WaitContext {
  /** The only source of time for the code that decides. */
  readonly clock: InterruptibleClock
  readonly signal: AbortSignal
  readonly isOutOfTime: boolean
}

/** Not every condition has an event, such as a thread that stops computing. */
const sleepMsMax = 50

/** Lets one loop sleep until something happens. Each wait rejects once the signal has aborted. */
export class Wakeup {
  readonly #context: WaitContext
  readonly #sleeper: Sleeper
  #count = 0

  constructor(context: WaitContext) {
    this.#context = context
    this.#sleeper = new Sleeper(context.clock)
  }

  /** How many events there have been that may have changed what an actor waits for. */
  get count(): number {
    return this.#count
  }

  notify(mayAffectActors = true): void {
    if (mayAffectActors) this.#count++
    this.#sleeper.notify()
  }

  /** Resolves at the next event, and after `ms` at the latest. */
  async next(ms: number): Promise<void> {
    await this.#sleeper.sleep(Math.max(1, Math.min(ms, sleepMsMax)))
    this.#context.signal.throwIfAborted()
  }

  /** Returns whether the condition came true in time. No wait outlasts the search. */
  async until(condition: () => boolean, ms: number): Promise<boolean> {
    const { clock } = this.#context
    const deadline = clock.elapsed() + ms
    while (!condition() && !this.#context.isOutOfTime && clock.elapsed() < deadline)
      await this.next(deadline - clock.elapsed())
    return condition()
  }

  async sleep(ms: number): Promise<void> {
    await this.until(() => false, ms)
  }
}
