import { withFact } from '@lockstep/process'
import { IdError } from './id-error.ts'

/** Consecutive ids of a counter. */
export interface IdRange {
  readonly first: bigint
  readonly last: bigint
}

/** Less than every id. Fits into a signed 64-bit column. */
const beforeAll = -(2n ** 63n)

/**
 * Remembers which ids this process got from a counter, and notices when it gets them again.
 *
 * A counter goes back when a database is restored from a backup, or when a replica takes over that
 * had not seen all writes.
 *
 * Answers may arrive in another order than they were given. So an answer must be later than what
 * was known when its request began, and must not touch what arrived since. An example: 1 to 5 are
 * known, and two requests are under way.
 *
 * | first answer | second answer | |
 * |---|---|---|
 * | 8 to 9 | 6 to 7 | both are new |
 * | 6 to 7 | 6 to 7 | the counter went back in between |
 */
export class CounterMemory {
  #last = beforeAll
  /** For each request that is under way: the ranges that arrived since it began. */
  readonly #arrived = new Set<IdRange[]>()

  /** The highest id that this process got, or `undefined` if it got none. */
  get last(): bigint | undefined {
    return this.#last === beforeAll ? undefined : this.#last
  }

  /**
   * Asks for a range. `ask` gets the highest id so far, which the counter must be able to confirm.
   * If `ask` returns nothing, so does this.
   *
   * @throws {IdError} `store-behind` if some of the ids were given before.
   */
  async take<Range extends IdRange>(
    what: string,
    ask: (after: bigint) => Promise<Range | undefined>,
  ): Promise<Range | undefined> {
    const after = this.#last
    const since: IdRange[] = []
    this.#arrived.add(since)
    try {
      const range = await ask(after)
      if (range === undefined) return undefined
      const isGiven = since.some(({ first, last }) => range.first <= last && first <= range.last)
      if (range.first <= after || isGiven) throw storeBehind(what, range.first - 1n, this.#last)
      if (range.last > this.#last) this.#last = range.last
      for (const other of this.#arrived) other.push(range)
      return range
    } finally {
      this.#arrived.delete(since)
    }
  }
}

/** The error for a counter that stands at `at`, although this process got ids up to `given`. */
export function storeBehind(what: string, at: bigint, given: bigint): IdError {
  const happened = `${what} went back to ${at}, but this process has ids up to ${given}`
  const remedy = 'it lost data or was set back: set it above every id that is in use'
  const fact = { say: 'error.store-behind', at: String(at), given: String(given) }
  return withFact(new IdError('store-behind', `${happened}: ${remedy}`), fact)
}
