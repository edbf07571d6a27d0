import { type GraphBuilder, pass } from './graph.ts'

/** A range of this length needs no relays. */
const directMax = 2
/** The place of a transaction that is not in a row. */
const absent = -1

/**
 * Reaches any range of a row of transactions with a few edges. The relays form a segment tree: node `i` passes
 * on to the nodes `2i` and `2i + 1`, and the leaves are the transactions.
 */
export class Fan {
  readonly #graph: GraphBuilder
  readonly #row: readonly number[]
  #places: Map<number, number> | undefined
  /** The vertex of node 0, which is not used. */
  #base = 0

  /** No transaction may be in the row twice. */
  constructor(graph: GraphBuilder, row: readonly number[]) {
    this.#graph = graph
    this.#row = row
  }

  /** Puts `from` before each transaction of the row from the place `first` on, but for itself and `spared`. */
  connect(from: number, label: number, cause: number, first = 0, spared: number = from): void {
    const row = this.#row
    if (row.length - first <= directMax) {
      for (let place = first; place < row.length; place++)
        if (row[place] !== spared) this.#graph.add(from, row[place]!, label, cause)
      return
    }
    const places = (this.#places ??= this.#build())
    const [one, other] = [places.get(from) ?? absent, places.get(spared) ?? absent]
    let begin = first
    for (const end of [Math.min(one, other), Math.max(one, other), row.length]) {
      if (end < begin) continue
      for (
        let low = begin + row.length, high = end + row.length;
        low < high;
        low >>= 1, high >>= 1
      ) {
        if (low & 1) this.#graph.add(from, this.#vertexOf(low++), label, cause)
        if (high & 1) this.#graph.add(from, this.#vertexOf(--high), label, cause)
      }
      begin = end + 1
    }
  }

  /** Adds the relays, and returns the place of each transaction. */
  #build(): Map<number, number> {
    const [graph, row] = [this.#graph, this.#row]
    this.#base = graph.addRelays(row.length - 1) - 1
    for (let node = 1; node < row.length; node++) {
      graph.add(this.#vertexOf(node), this.#vertexOf(2 * node), pass)
      graph.add(this.#vertexOf(node), this.#vertexOf(2 * node + 1), pass)
    }
    const places = new Map<number, number>()
    row.forEach((transaction, place) => places.set(transaction, place))
    return places
  }

  #vertexOf(node: number): number {
    const leaf = node - this.#row.length
    return leaf < 0 ? this.#base + node : this.#row[leaf]!
  }
}
