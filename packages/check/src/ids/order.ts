import type { Verdict } from '@lockstep/process'
import { countOf, stated } from '../verdict.ts'

/** The checker's name. */
const by = 'order'
interface SourceState<Id> {
  last: Id
  count: number
  inversions: number
  /** The first pair that is not in order. */
  first: readonly [before: Id, after: Id] | undefined
}

/**
 * Checks that each source's ids increase.
 *
 * Numbers are compared as numbers. Strings are compared by their code units, like in databases with binary
 * collation. Ids of different sources are not compared.
 */
export class Order<Id extends bigint | string> {
  readonly #sources = new Map<string, SourceState<Id>>()

  /** Adds ids of a source, in the order in which it gave them. */
  add(source: string, ids: Iterable<Id>): void {
    for (const id of ids) {
      const seen = this.#sources.get(source)
      if (seen === undefined) {
        this.#sources.set(source, { last: id, count: 1, inversions: 0, first: undefined })
        continue
      }
      if (!(id > seen.last)) {
        seen.inversions++
        seen.first ??= [seen.last, id]
      }
      seen.last = id
      seen.count++
    }
  }

  /** Returns how many ids are not larger than the last id of the same source. */
  inversions(): number {
    return this.#sum(({ inversions }) => inversions)
  }

  verdict(): Verdict {
    const count = this.#sum((seen) => seen.count)
    if (count === 0) return { is: 'unknown', by, ...stated('ids.none', 'Unknown: no id was given') }
    const all = { ids: countOf(count, 'id'), sources: countOf(this.#sources.size, 'source') }
    for (const [source, { first }] of this.#sources) {
      if (first === undefined) continue
      const inversions = countOf(this.inversions(), 'inversion')
      const wording = stated(
        'ids.unordered',
        'Not in order: {source} gave {id} after {before}; {inversions} among {ids} of {sources}',
        { ...all, source, id: String(first[1]), before: String(first[0]), inversions },
      )
      return { is: 'violated', by, ...wording }
    }
    return { is: 'holds', ...stated('ids.ordered', 'In order: {ids} of {sources}', all) }
  }

  #sum(of: (seen: SourceState<Id>) => number): number {
    return [...this.#sources.values()].reduce((sum, seen) => sum + of(seen), 0)
  }
}
