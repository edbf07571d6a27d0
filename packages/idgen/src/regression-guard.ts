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
 * Remembers which ids this process got from a counter, and detects duplicates.
 *
 * A counter regresses when a database is restored from a backup, or after failover to a lagging replica.
 *
 * Responses may arrive out of order, so a range must be above what was known when its request began, and must
 * not overlap what arrived since. An example: 1 to 5 are known, and two requests are in flight.
 *
 * | first response | second response | |
 * |---|---|---|
 * | 8 to 9 | 6 to 7 | both are new |
 * | 6 to 7 | 6 to 7 | the counter regressed in between |
 */
export class RegressionGuard {
  #last = beforeAll
  /** For each request in flight, the ranges received since it began. */
  readonly #arrived = new Set<IdRange[]>()

  /** The highest id that this process got, or `undefined` if it got none. */
  get last(): bigint | undefined {
    return this.#last === beforeAll ? undefined : this.#last
  }

  /**
   * Requests a range. `request` is called with the highest id so far, which the counter must have reached. An
   * `undefined` result is passed through.
   *
   * @throws {IdError} `store-behind` if some of the ids were already issued.
   */
  async take<Range extends IdRange>(
    what: string,
    request: (after: bigint) => Promise<Range | undefined>,
  ): Promise<Range | undefined> {
    const after = this.#last
    const since: IdRange[] = []
    this.#arrived.add(since)
    try {
      const range = await request(after)
      if (range === undefined) return undefined
      const overlaps = since.some(({ first, last }) => range.first <= last && first <= range.last)
      if (range.first <= after || overlaps) throw storeBehind(what, range.first - 1n, this.#last)
      if (range.last > this.#last) this.#last = range.last
      for (const other of this.#arrived) other.push(range)
      return range
    } finally {
      this.#arrived.delete(since)
    }
  }
}

/** The error for a counter that regressed to `at`, although this process got ids up to `issued`. */
export function storeBehind(what: string, at: bigint, issued: bigint): IdError {
  const happened = `${what} went back to ${at}, but this process has ids up to ${issued}`
  const remedy = 'it lost data or was set back: set it above every id that is in use'
  const fact = { say: 'error.store-behind', at: String(at), given: String(issued) }
  return withFact(new IdError('store-behind', `${happened}: ${remedy}`), fact)
}
