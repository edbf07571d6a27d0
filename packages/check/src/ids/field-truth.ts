import { type Fact, type Verdict, worded } from '@lockstep/process'
import { countOf, stated } from '../verdict.ts'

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

  /** The number of ids whose fields are not true. */
  get untrue(): number {
    return this.#untrue
  }

  /**
   * Compares the fields of an id with the known facts.
   *
   * @throws `RangeError` if a time or a bound is not a number, because no comparison with it could fail.
   */
  add(id: Id, made: IdOrigin): void {
    this.#count++
    const lie = this.#mismatchOf(this.#fieldsOf(id), made)
    if (lie === undefined) return
    this.#untrue++
    this.#first ??= { id: String(id), lie }
  }

  verdict(): Verdict {
    if (this.#count === 0)
      return { is: 'unknown', by, ...stated('ids.none', 'Unknown: no id was given') }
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

  #mismatchOf({ timeMs, workerId }: IdFields, made: IdOrigin): Fact | undefined {
    if (made.workerId !== undefined && workerId !== made.workerId) {
      return worded('ids.worker', 'worker {n}, but worker {maker} made it', {
        n: String(workerId),
        maker: made.workerId,
      })
    }
    const { behindMs, aheadMs } = this.#bounds
    if (Number.isNaN(timeMs - (made.toMs + aheadMs)) || Number.isNaN(made.fromMs - behindMs))
      throw new RangeError('the time of an id, of its origin or of the bounds is not a number')
    if (timeMs > made.toMs + aheadMs)
      return worded('ids.ahead', 'a time {n} ms ahead of the clock', { n: timeMs - made.toMs })
    if (timeMs < made.fromMs - behindMs)
      return worded('ids.behind', 'a time {n} ms behind the clock', { n: made.fromMs - timeMs })
    return undefined
  }
}
