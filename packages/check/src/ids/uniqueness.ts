/**
 * Uniqueness: was any id issued twice?
 *
 * The checker compares all ids of all sources. The result is exact, because nothing is sampled or hashed.
 */
import { type FactValue, type Verdict, worded } from '@lockstep/process'
import { both } from '../evidence-fact.ts'
import { countOf, noIds, stated } from '../verdict.ts'
import { Intervals } from './intervals.ts'

/** The checker's name. */
const by = 'uniqueness'

/** Checks ids for duplicates as they are added. Consecutive 64-bit numbers need almost no memory. */
export class Uniqueness {
  readonly #sources = new Map<string, number>()
  readonly #numbers = new Intervals()
  /** The first source of each string. */
  readonly #strings = new Map<string, number>()
  #stringCount = 0
  #firstDuplicateString: { readonly id: string; readonly by: readonly number[] } | undefined

  /** The number of added ids. */
  get count(): number {
    return this.#numbers.count + this.#stringCount
  }

  /**
   * Adds ids of a source, in any order.
   *
   * @throws `RangeError` for a `bigint` that is not an unsigned 64-bit integer.
   */
  add(source: string, ids: BigUint64Array | readonly bigint[] | readonly string[]): void {
    const index = this.#sources.get(source) ?? this.#sources.size
    this.#sources.set(source, index)
    if (ids instanceof BigUint64Array) this.#numbers.add(index, ids)
    else if (typeof ids[0] === 'bigint') {
      this.#numbers.add(index, BigUint64Array.from(ids as readonly bigint[], unsigned))
    } else this.#addStrings(index, ids as readonly string[])
  }

  /** Returns the number of duplicates. */
  duplicates(): number {
    return this.#numbers.duplicates() + this.#stringCount - this.#strings.size
  }

  verdict(): Verdict {
    if (this.count === 0) return noIds(by)
    const duplicates = this.duplicates()
    const all = { ids: countOf(this.count, 'id'), sources: countOf(this.#sources.size, 'source') }
    if (duplicates === 0)
      return { is: 'holds', ...stated('ids.unique', 'Unique: {ids} of {sources}', all) }
    const first = this.#numbers.firstOverlap() ?? this.#firstDuplicateString
    const issuers = this.#describeSources(first?.by ?? [])
    const wording = stated(
      'ids.repeated',
      'Not unique: {duplicates} among {ids} of {sources}, the first is {id}, given by {givers}',
      {
        ...all,
        duplicates: countOf(duplicates, 'duplicate'),
        id: String(first?.id),
        givers: issuers,
      },
    )
    return { is: 'violated', by, ...wording }
  }

  #addStrings(source: number, ids: readonly string[]): void {
    this.#stringCount += ids.length
    for (const id of ids) {
      const before = this.#strings.get(id)
      if (before === undefined) this.#strings.set(id, source)
      else this.#firstDuplicateString ??= { id, by: [before, source] }
    }
  }

  #describeSources(sources: readonly number[]): FactValue {
    const names = [...this.#sources.keys()]
    const labels = [...new Set(sources)].map((source) => {
      const times = sources.filter((other) => other === source).length
      const name = names[source] ?? ''
      return times > 1 ? worded('ids.times', '{name}, {times} times', { name, times }) : name
    })
    return labels.reduce(both)
  }
}

/** A typed array would wrap another number around, and so make two ids equal. */
function unsigned(id: bigint): bigint {
  if (BigInt.asUintN(64, id) === id) return id
  throw new RangeError(`${id} is not an unsigned 64-bit integer. Add such ids as strings`)
}
