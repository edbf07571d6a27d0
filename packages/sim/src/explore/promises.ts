import type { Turn } from '../turn.ts'

/** Work on a node. It yields where the promises of an async node must run their course. */
export type Work<Result> = Generator<undefined, Result, undefined>

const interruption = new Error('a step waits for promises')

/**
 * Lets a synchronous search take the steps of async nodes. Such a step interrupts the search, finishes, and
 * leaves its result in the node's table. The search then repeats its last piece, and finds the result there.
 */
export class Promises {
  readonly #turn: Turn
  #waiting: Work<unknown> | undefined

  constructor(turn: Turn) {
    this.#turn = turn
  }

  /** The result of work that needs no turn. Other work interrupts the piece. */
  run<Result>(work: Work<Result>): Result {
    const step = work.next()
    if (step.done === true) return step.value
    this.#waiting = work
    throw interruption
  }

  /** Runs a piece of the search, and says whether it got to its end. */
  attempt(piece: () => void): boolean {
    try {
      piece()
      return true
    } catch (error) {
      if (error !== interruption) throw error
      return false
    }
  }

  /** Repeats a piece until it gets to its end. */
  async complete(piece: () => void): Promise<void> {
    do {
      while (this.#waiting !== undefined) {
        await this.#turn()
        if (this.#waiting.next().done === true) this.#waiting = undefined
      }
    } while (!this.attempt(piece))
  }
}
