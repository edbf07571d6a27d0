import { IntList } from '../columns/int-list.ts'
import { type Graph, GraphBuilder, kindMask, relayEdge, rw } from './graph.ts'

/** Which edges a cycle may use. */
export interface EdgeRule {
  /** A bit for each allowed kind. */
  readonly kinds: number
  /** The widest order that counts: 0, `byProcess` or `byRealtime`. */
  readonly order: number
  /** Whether two `rw` edges may not follow each other. */
  readonly alternates: boolean
  /** Whether transactions with an unknown outcome are left out. */
  readonly onlyOk?: boolean
}

/**
 * The part of a graph that a rule allows, with its strongly connected components.
 *
 * A search moves between states. A state is a vertex; if edges must alternate, it is twice the vertex, plus 1
 * just after an `rw` edge.
 */
export class Subgraph {
  readonly graph: Graph
  /** A state shifted right by this is its vertex. */
  readonly shift: number
  /** The component of each state. No edge leads to a component with a higher number. */
  readonly component: Int32Array
  /** Whether some component has a cycle. */
  isCyclic = false
  readonly #rule: EdgeRule

  constructor(graph: Graph, rule: EdgeRule) {
    this.graph = graph
    this.#rule = { ...rule, kinds: rule.kinds | (1 << relayEdge) }
    this.shift = rule.alternates ? 1 : 0
    this.component = new Int32Array(graph.vertices << this.shift).fill(-1)
    this.#findComponents()
  }

  /** The state after an edge, or -1 if the rule does not allow it here. */
  next(state: number, edge: number): number {
    const { kinds, order, alternates, onlyOk } = this.#rule
    const label = this.graph.labels[edge]!
    const kind = label & kindMask
    if ((kinds & (1 << kind)) === 0 || label - kind > order) return -1
    const target = this.graph.targets[edge]!
    if (onlyOk === true && !this.#isOk(target)) return -1
    if (!alternates) return target
    if (kind === rw) return state & 1 ? -1 : 2 * target + 1
    return 2 * target + (kind === relayEdge ? state & 1 : 0)
  }

  #isOk(vertex: number): boolean {
    const { members, transactions } = this.graph
    return vertex >= members.length || transactions.isOk(members[vertex]!)
  }

  /** The vertices and edges that lie on some cycle, as a graph of their own. Edges must not alternate. */
  cyclicPart(): Graph {
    const { graph, component } = this
    const { members, vertices, starts, targets, labels, causes } = graph
    const sizes = new Int32Array(vertices)
    for (let vertex = 0; vertex < vertices; vertex++)
      if (component[vertex] !== -1) sizes[component[vertex]!]!++
    const numbers = new Int32Array(vertices).fill(-1)
    const kept = new IntList()
    let count = 0
    for (let vertex = 0; vertex < vertices; vertex++) {
      if (component[vertex] === -1 || sizes[component[vertex]!] === 1) continue
      numbers[vertex] = count++
      if (vertex < members.length) kept.push(members[vertex]!)
    }
    const part = new GraphBuilder(graph.transactions, kept.view())
    part.addRelays(count - kept.length)
    for (let vertex = 0; vertex < vertices; vertex++) {
      if (numbers[vertex] === -1) continue
      for (let edge = starts[vertex]!; edge < starts[vertex + 1]!; edge++) {
        if (component[targets[edge]!] !== component[vertex]) continue
        part.add(numbers[vertex]!, numbers[targets[edge]!]!, labels[edge]!, causes[edge])
      }
    }
    return part.build(graph.explain)
  }

  /**
   * Tarjan's algorithm, with an explicit stack. It starts at the last transaction, so that the numbers of the
   * components fall with time, as far as the edges allow.
   */
  #findComponents(): void {
    const { component, shift } = this
    const { starts, members } = this.graph
    const array = (): Int32Array => new Int32Array(component.length)
    const [visit, low, cursor, path, stack] = [array(), array(), array(), array(), array()]
    let [visits, components, depth, stackSize] = [0, 0, 0, 0]
    const enter = (state: number): void => {
      visit[state] = low[state] = ++visits
      cursor[state] = starts[state >> shift]!
      path[depth++] = stack[stackSize++] = state
    }
    for (let root = members.length - 1; root >= 0; root--) {
      if (visit[root << shift] === 0) enter(root << shift)
      while (depth > 0) {
        const state = path[depth - 1]!
        if (cursor[state]! < starts[(state >> shift) + 1]!) {
          const next = this.next(state, cursor[state]!++)
          if (next === -1 || component[next] !== -1) continue
          if (visit[next] === 0) enter(next)
          else low[state] = Math.min(low[state]!, visit[next]!)
          continue
        }
        depth--
        if (low[state] === visit[state]) {
          do component[stack[--stackSize]!] = components
          while (stack[stackSize] !== state)
          components++
        } else {
          this.isCyclic = true
          low[path[depth - 1]!] = Math.min(low[path[depth - 1]!]!, low[state]!)
        }
      }
    }
  }
}
