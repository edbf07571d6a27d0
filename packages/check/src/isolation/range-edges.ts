import { type GraphBuilder, relayEdge } from './graph.ts'

/** A range up to this length gets direct edges. */
const directMax = 2
/** The position of a transaction that is not in the list. */
const absent = -1

/**
 * Connects a transaction to any range of a list of others with O(log n) edges. Auxiliary vertices (relays)
 * form a segment tree: node `i` points to `2i` and `2i + 1`, and the leaves are the transactions.
 */
export class RangeEdges {
  readonly #graph: GraphBuilder
  readonly #targets: readonly number[]
  #positions: Map<number, number> | undefined
  /** The vertex of node 0, which is not used. */
  #base = 0

  /** The list must have no duplicates. */
  constructor(graph: GraphBuilder, targets: readonly number[]) {
    this.#graph = graph
    this.#targets = targets
  }

  /** Adds edges from `from` to each transaction from position `first` on, except itself and `excluded`. */
  connect(from: number, label: number, cause: number, first = 0, excluded: number = from): void {
    const targets = this.#targets
    if (targets.length - first <= directMax) {
      for (let position = first; position < targets.length; position++)
        if (targets[position] !== excluded) this.#graph.add(from, targets[position]!, label, cause)
      return
    }
    const positions = (this.#positions ??= this.#build())
    const [one, other] = [positions.get(from) ?? absent, positions.get(excluded) ?? absent]
    let begin = first
    for (const end of [Math.min(one, other), Math.max(one, other), targets.length]) {
      if (end < begin) continue
      for (
        let low = begin + targets.length, high = end + targets.length;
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
    const [graph, targets] = [this.#graph, this.#targets]
    this.#base = graph.addRelays(targets.length - 1) - 1
    for (let node = 1; node < targets.length; node++) {
      graph.add(this.#vertexOf(node), this.#vertexOf(2 * node), relayEdge)
      graph.add(this.#vertexOf(node), this.#vertexOf(2 * node + 1), relayEdge)
    }
    const positions = new Map<number, number>()
    targets.forEach((transaction, position) => positions.set(transaction, position))
    return positions
  }

  #vertexOf(node: number): number {
    const leaf = node - this.#targets.length
    return leaf < 0 ? this.#base + node : this.#targets[leaf]!
  }
}
