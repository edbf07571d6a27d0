import type { InterruptibleClock, SleepOptions } from '@lockstep/process'
import { settled } from './settled.ts'

interface Sleeper {
  readonly dueMs: number
  readonly wake: () => void
}

/** A clock for many sleepers. Time passes only in `run`, from one sleeper's end to the next. */
export class VirtualTime implements InterruptibleClock {
  #nowMs = 0
  readonly #sleepers = new Set<Sleeper>()

  wall(): number {
    return this.#nowMs
  }

  elapsed(): number {
    return this.#nowMs
  }

  sleep(after: number, { signal }: SleepOptions = {}): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted === true) {
        reject(signal.reason)
        return
      }
      const sleeper = { dueMs: this.#nowMs + Math.max(0, after), wake: resolve }
      this.#sleepers.add(sleeper)
      signal?.addEventListener('abort', () => {
        this.#sleepers.delete(sleeper)
        reject(signal.reason)
      })
    })
  }

  /** The number of sleeps that go on. */
  get sleeping(): number {
    return this.#sleepers.size
  }

  /** Lets this much time pass, and runs all code that wakes up in it. */
  async run(forMs: number): Promise<void> {
    const untilMs = this.#nowMs + forMs
    await settled()
    for (;;) {
      let first: Sleeper | undefined
      for (const one of this.#sleepers) if (one.dueMs < (first?.dueMs ?? Infinity)) first = one
      if (first === undefined || first.dueMs > untilMs) break
      this.#sleepers.delete(first)
      this.#nowMs = first.dueMs
      first.wake()
      await settled()
    }
    this.#nowMs = untilMs
  }
}
