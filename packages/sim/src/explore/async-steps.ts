import type { Turn } from '../turn.ts'

/** A computation on a node. It yields where an async node needs the microtask queue drained. */
export type Work<Result> = Generator<undefined, Result, undefined>

const interruption = new Error('a step waits for promises')

/**
 * Lets the synchronous search step async nodes. Such a step interrupts the search, completes, and caches its
 * result. The search then retries the interrupted task, and hits the cache.
 */
export class AsyncSteps {
  readonly #turn: Turn
  #waiting: Work<unknown> | undefined

  constructor(turn: Turn) {
    this.#turn = turn
  }

  /** Returns the result if `work` completes synchronously. Otherwise interrupts the current task. */
  run<Result>(work: Work<Result>): Result {
    const step = work.next()
    if (step.done === true) return step.value
    this.#waiting = work
    throw interruption
  }

  /** Runs a task, and returns whether it completed. */
  #attempt(task: () => void): boolean {
    try {
      task()
      return true
    } catch (error) {
      if (error !== interruption) throw error
      return false
    }
  }

  /** Retries a task until it completes. */
  async complete(task: () => void): Promise<void> {
    do {
      while (this.#waiting !== undefined) {
        await this.#turn()
        if (this.#waiting.next().done === true) this.#waiting = undefined
      }
    } while (!this.#attempt(task))
  }
}
