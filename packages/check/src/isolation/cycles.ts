/**
 * Finds cycles in a dependency graph.
 *
 * Each isolation level forbids the cycles of one subgraph, so its components decide the level in linear time.
 * For snapshot isolation these are the cycles without two `rw` edges in a row (Cerone and Gotsman 2016).
 *
 * Naming is harder than deciding: to tell G-single from G-nonadjacent takes a search for each `rw` edge. So
 * the searches have a budget. A cyclic subgraph always yields one cycle, but further kinds may stay unnamed.
 */
import type { Anomaly, CycleKind } from './anomaly.ts'
import { anomalyOf } from './explanation.ts'
import { orderEdge, byProcess, byRealtime, type Graph, kindMask, rw, wr, ww } from './graph.ts'
import { orders } from './levels.ts'
import { Subgraph } from './subgraph.ts'

const writeKinds = (1 << ww) | (1 << orderEdge)
const flowKinds = writeKinds | (1 << wr)
const allKinds = flowKinds | (1 << rw)

/** Returns one example for each kind of cycle that it finds. */
export function cyclesOf(entire: Graph): readonly Anomaly[] {
  const widest = new Subgraph(entire, { kinds: allKinds, order: byRealtime, alternates: false })
  if (!widest.isCyclic) return []
  const graph = widest.cyclicPart()
  const subgraph = (kinds: number, order: number, alternates = false): Subgraph =>
    new Subgraph(graph, { kinds, order, alternates })
  const found = new Map<string, Anomaly>()
  for (const [i, order] of [0, byProcess, byRealtime].entries()) {
    const whole = subgraph(allKinds, order)
    if (!whole.isCyclic) continue
    const search = (
      kind: CycleKind,
      within: Subgraph,
      seed: number,
      returnGraph?: Subgraph,
    ): void => {
      if (!within.isCyclic) return
      for (const edges of new CycleSearch(within, returnGraph).through(seed)) {
        const anomaly = anomalyOf(graph, edges)
        if (!found.has(anomaly.name)) found.set(anomaly.name, anomaly)
        if (anomaly.kind === kind && anomaly.order === orders[i]) return
      }
    }
    const [flow, alternating] = [subgraph(flowKinds, order), subgraph(allKinds, order, true)]
    if (flow.isCyclic)
      search(
        'G0',
        new Subgraph(graph, { kinds: writeKinds, order, alternates: false, onlyOk: true }),
        ww,
      )
    search('G1c', flow, wr)
    // A cycle of writes through a transaction with an unknown outcome has no `wr` edge to start the search
    // from.
    const isNamed = [...found.values()].some((one) => one.kind === 'G0' || one.kind === 'G1c')
    if (!isNamed) search('G1c', flow, ww)
    search('G-single', alternating, rw, flow)
    search('G-nonadjacent', alternating, rw)
    search('G2-item', whole, rw)
  }
  return [...found.values()]
}

/** A search may follow this many edges, and as many more for each edge of the graph. */
const [stepsMin, stepsPerEdge] = [1_000_000, 4]
/** Turning an edge of a cycle into a sentence costs about as much as following this many. */
const stepsPerSentence = 100

/** Finds the shortest cycles through the edges of one kind, breadth first. */
class CycleSearch {
  readonly #within: Subgraph
  readonly #returnGraph: Subgraph | undefined
  /** For each state: the search that reached it last, and by which edge from which state. */
  readonly #reached: Int32Array
  readonly #viaEdge: Int32Array
  readonly #viaState: Int32Array
  readonly #queue: Int32Array
  #searches = 0
  #stepsLeft: number

  /** With `returnGraph`, all edges of a cycle but the first must be in that subgraph too. */
  constructor(within: Subgraph, returnGraph: Subgraph | undefined) {
    const array = (): Int32Array => new Int32Array(within.component.length)
    this.#within = within
    this.#returnGraph = returnGraph
    this.#reached = array()
    this.#viaEdge = array()
    this.#viaState = array()
    this.#queue = array()
    this.#stepsLeft = stepsMin + stepsPerEdge * within.graph.targets.length
  }

  /** Yields cycles as their edges, until the budget is spent. */
  *through(kind: number): Generator<readonly number[]> {
    const { graph, component, shift } = this.#within
    const { starts, labels, members } = graph
    for (let vertex = 0; vertex < members.length; vertex++) {
      const origin = vertex << shift
      for (let edge = starts[vertex]!; edge < starts[vertex + 1]!; edge++) {
        const first = (labels[edge]! & kindMask) === kind ? this.#within.next(origin, edge) : -1
        if (first === -1 || component[first] !== component[origin]) continue
        const path = this.#pathOf(first, origin)
        if (path !== undefined) yield [edge, ...path]
        this.#stepsLeft -= stepsPerSentence * (path?.length ?? 0)
        if (this.#stepsLeft <= 0) return
      }
    }
  }

  #pathOf(first: number, origin: number): readonly number[] | undefined {
    const [within, reached, queue] = [this.#within, this.#reached, this.#queue]
    const { starts } = within.graph
    const search = ++this.#searches
    reached[first] = search
    queue[0] = first
    for (let head = 0, tail = 1; head < tail && reached[origin] !== search; head++) {
      const state = queue[head]!
      const vertex = state >> within.shift
      for (let edge = starts[vertex]!; edge < starts[vertex + 1]!; edge++) {
        this.#stepsLeft--
        const next = within.next(state, edge)
        if (next === -1 || reached[next] === search) continue
        if (within.component[next] !== within.component[origin]) continue
        if (!this.#mayLeadTo(origin >> within.shift, vertex, edge)) continue
        reached[next] = search
        this.#viaEdge[next] = edge
        this.#viaState[next] = state
        queue[tail++] = next
      }
    }
    if (reached[origin] !== search) return undefined
    const path: number[] = []
    for (let at = origin; at !== first; at = this.#viaState[at]!) path.push(this.#viaEdge[at]!)
    return path.toReversed()
  }

  /** The components are in topological order, so no return path passes one after the origin's. */
  #mayLeadTo(origin: number, vertex: number, edge: number): boolean {
    const returnGraph = this.#returnGraph
    if (returnGraph === undefined) return true
    const next = returnGraph.next(vertex, edge)
    if (next === -1) return false
    // A relay that only `rw` edges reach has no component there.
    return (
      returnGraph.component[next] === -1 ||
      returnGraph.component[next]! >= returnGraph.component[origin]!
    )
  }
}
