import { type GraphBuilder, pass } from './graph.ts'

/** A range of this length needs no relays. */
const directMax = 2
/** The position of a transaction that is not in the row. */
const absent = -1

/**
 * Reaches any range of a row of transactions with a few edges. The relays form a segment tree: node `i` passes
 * on to the nodes `2i` and `2i + 1`, and the leaves are the transactions.
 */
export class RangeEdges {
  readonly #graph: GraphBuilder
  readonly #row: readonly number[]
  #positions: Map<number, number> | undefined
  /** The vertex of node 0, which is not used. */
  #base = 0

  /** No transaction may be in the row twice. */
  constructor(graph: GraphBuilder, row: readonly number[]) {
    this.#graph = graph
    this.#row = row
  }

  /** Adds edges from `from` to each transaction from position `first` on, except itself and `excluded`. */
  connect(from: number, label: number, cause: number, first = 0, excluded: number = from): void {
    const row = this.#row
    if (row.length - first <= directMax) {
      for (let position = first; position < row.length; position++)
        if (row[position] !== excluded) this.#graph.add(from, row[position]!, label, cause)
      return
    }
    const positions = (this.#positions ??= this.#build())
    const [one, other] = [positions.get(from) ?? absent, positions.get(excluded) ?? absent]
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

  /** Adds the relays, and returns the position of each transaction. */
  #build(): Map<number, number> {
    const [graph, row] = [this.#graph, this.#row]
    this.#base = graph.addRelays(row.length - 1) - 1
    for (let node = 1; node < row.length; node++) {
      graph.add(this.#vertexOf(node), this.#vertexOf(2 * node), pass)
      graph.add(this.#vertexOf(node), this.#vertexOf(2 * node + 1), pass)
    }
    const positions = new Map<number, number>()
    row.forEach((transaction, position) => positions.set(transaction, position))
    return positions
  }

  #vertexOf(node: number): number {
    const leaf = node - this.#row.length
    return leaf < 0 ? this.#base + node : this.#row[leaf]!
  }
}
