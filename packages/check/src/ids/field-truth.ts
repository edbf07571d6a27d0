import { type Fact, type Verdict, worded } from '@lockstep/process'
import { countOf, noIds, stated } from '../verdict.ts'

/** The checker's name. */
const by = 'field truth'

/** The fields that an id contains about its creation. */
export interface IdFields {
  /** Milliseconds of Unix time. */
  readonly timeMs: number
  /** Missing if ids do not name their worker. */
  readonly workerId?: number
}

/** The known facts about the creation of an id. */
export interface IdOrigin {
  /**
   * Milliseconds of Unix time, by the clock of the generator. The id was made between these two.
   */
  readonly fromMs: number
  readonly toMs: number
  readonly workerId?: number
}

/** How far an id's time may differ from the clock. For ticks over 1 ms, allow 1 ms for rounding. */
export interface TruthBounds {
  readonly behindMs: number
  readonly aheadMs: number
}

/** Checks that each id contains its true creation time and worker. */
export class FieldTruth<Id extends bigint | number | string> {
  readonly #fieldsOf: (id: Id) => IdFields
  readonly #bounds: TruthBounds
  #count = 0
  #untrue = 0
  #first: { id: string; lie: Fact } | undefined

  constructor(fieldsOf: (id: Id) => IdFields, bounds: TruthBounds) {
    this.#fieldsOf = fieldsOf
    this.#bounds = bounds
  }

  /** The number of ids with wrong fields. */
  get untrue(): number {
    return this.#untrue
  }

  /**
   * Compares the fields of an id with the known facts.
   *
   * @throws `RangeError` if a time or a bound is not a number, because no comparison with it could fail.
   */
  add(id: Id, origin: IdOrigin): void {
    this.#count++
    const mismatch = this.#mismatchOf(this.#fieldsOf(id), origin)
    if (mismatch === undefined) return
    this.#untrue++
    this.#first ??= { id: String(id), lie: mismatch }
  }

  verdict(): Verdict {
    if (this.#count === 0) return noIds(by)
    const ids = countOf(this.#count, 'id')
    if (this.#first === undefined)
      return { is: 'holds', ...stated('ids.true', 'Fields are true: {ids}', { ids }) }
    const fields = { ...this.#first, n: this.#untrue.toLocaleString('en-US'), ids }
    const wording = stated(
      'ids.untrue',
      'Fields are not true: {id} says {lie}; {n} among {ids}',
      fields,
    )
    return { is: 'violated', by, ...wording }
  }

  #mismatchOf({ timeMs, workerId }: IdFields, origin: IdOrigin): Fact | undefined {
    if (origin.workerId !== undefined && workerId !== origin.workerId) {
      return worded('ids.worker', 'worker {n}, but worker {maker} made it', {
        n: String(workerId),
        maker: origin.workerId,
      })
    }
    const { behindMs, aheadMs } = this.#bounds
    if (Number.isNaN(timeMs - (origin.toMs + aheadMs)) || Number.isNaN(origin.fromMs - behindMs))
      throw new RangeError('the time of an id, of its origin or of the bounds is not a number')
    if (timeMs > origin.toMs + aheadMs)
      return worded('ids.ahead', 'a time {n} ms ahead of the clock', { n: timeMs - origin.toMs })
    if (timeMs < origin.fromMs - behindMs)
      return worded('ids.behind', 'a time {n} ms behind the clock', { n: origin.fromMs - timeMs })
    return undefined
  }
}
