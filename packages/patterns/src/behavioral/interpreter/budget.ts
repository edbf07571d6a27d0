/** The default step limit of one evaluation. */
const STEPS_MAX = 1_000_000

/** A method or a comparison reads this many characters or elements in the time of a step. */
const READ_PER_STEP = 100

/**
 * Counts the work of one evaluation, or of several that share it. A short expression can demand unbounded
 * work, because nested projections multiply: `{0,0}.![{0,0}.![…]]`.
 *
 * @example
 * ```ts
 * import { Budget } from '@lockstep/patterns/behavioral/interpreter/budget'
 *
 * const budget = new Budget()
 * if (!budget.take(10) || budget.take(2_000_000)) throw new Error('a million steps are allowed')
 * ```
 */
export class Budget {
  #left: number

  /** A million steps take some hundred milliseconds. */
  constructor(steps: number = STEPS_MAX) {
    this.#left = steps
  }

  /** Charges steps. Returns false if the budget has too few. */
  take(steps: number): boolean {
    this.#left -= steps
    return this.#left >= 0
  }

  /** Charges for a method or comparison that may read `length` characters or elements. */
  read(length: number): boolean {
    return this.take(Math.floor(length / READ_PER_STEP))
  }
}
