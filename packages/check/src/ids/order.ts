import type { Verdict } from '@lockstep/process'
import { countOf, noIds, stated } from '../verdict.ts'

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

  /** Adds a source's ids, in the order in which it issued them. */
  add(source: string, ids: Iterable<Id>): void {
    for (const id of ids) {
      const state = this.#sources.get(source)
      if (state === undefined) {
        this.#sources.set(source, { last: id, count: 1, inversions: 0, first: undefined })
        continue
      }
      if (!(id > state.last)) {
        state.inversions++
        state.first ??= [state.last, id]
      }
      state.last = id
      state.count++
    }
  }

  /** Returns how many ids are not larger than the last id of the same source. */
  inversions(): number {
    return this.#sum(({ inversions }) => inversions)
  }

  verdict(): Verdict {
    const count = this.#sum((state) => state.count)
    if (count === 0) return noIds(by)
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

  #sum(of: (state: SourceState<Id>) => number): number {
    return [...this.#sources.values()].reduce((sum, state) => sum + of(state), 0)
  }
}
