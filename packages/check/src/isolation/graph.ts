/**
 * The dependency graph of a history. Its first vertices are the transactions.
 *
 * One fact can order a transaction before thousands of others: all that began after it ended, or all whose
 * appends it missed. So that the graph stays linear, such a dependency is one edge to a relay (an auxiliary
 * vertex), and relays pass it on to the transactions.
 */
import { IntList } from '../columns/int-list.ts'
import type { Transactions } from './transactions.ts'

// The label of an edge is its kind, plus the order that it needs.
export const ww = 0
export const wr = 1
export const rw = 2
/** The kind of a process-order or real-time edge. */
export const orderEdge = 3
/** The kind of an edge out of a relay, which continues the edge before it. */
export const relayEdge = 4
/** The edge holds only if the order of each client counts. */
export const byProcess = 8
/** The edge holds only if the order in real time counts. */
export const byRealtime = 16
/** Keeps only the kind of a label. */
export const kindMask = 7
const labelBits = 5

/** The cause of an edge that no step explains. */
export const noStep = -1

/** Says why an edge exists, given the step that caused it. Sentences are made only for the edges of a cycle. */
export type Explain = (step: number, label: number, from: number, to: number) => string

/** The edges of vertex `v` are those from `starts[v]` up to `starts[v + 1]`. */
export interface Graph {
  readonly transactions: Transactions
  readonly explain: Explain
  /** The transaction of each vertex that is no relay. */
  readonly members: Int32Array
  readonly vertices: number
  readonly starts: Int32Array
  readonly targets: Int32Array
  readonly labels: Uint8Array
  /** The step that caused each edge, or `noStep`. */
  readonly causes: Int32Array
}

/** Collects edges in any order. */
export class GraphBuilder {
  readonly transactions: Transactions
  readonly #members: Int32Array
  #vertices: number
  readonly #sources = new IntList()
  readonly #targets = new IntList()
  /** The cause of each edge, shifted left, and its label. */
  readonly #details = new IntList()

  /** By default every transaction is the vertex with its own number. */
  constructor(transactions: Transactions, members: Int32Array = upTo(transactions.count)) {
    this.transactions = transactions
    this.#members = members
    this.#vertices = members.length
  }

  /** Adds relays, and returns the vertex of the first one. */
  addRelays(count: number): number {
    this.#vertices += count
    return this.#vertices - count
  }

  /** No transaction depends on itself, so such an edge is left out. */
  add(from: number, to: number, label: number, cause: number = noStep): void {
    if (from === to) return
    this.#sources.push(from)
    this.#targets.push(to)
    this.#details.push((cause << labelBits) | label)
  }

  build(explain: Explain): Graph {
    const [sources, ends, details] = [this.#sources.items, this.#targets.items, this.#details.items]
    const [count, vertices] = [this.#sources.length, this.#vertices]
    const starts = new Int32Array(vertices + 1)
    for (let edge = 0; edge < count; edge++) starts[sources[edge]!]!++
    for (let vertex = 0; vertex < vertices; vertex++) starts[vertex + 1]! += starts[vertex]!
    const [targets, causes] = [new Int32Array(count), new Int32Array(count)]
    const labels = new Uint8Array(count)
    for (let edge = count - 1; edge >= 0; edge--) {
      const position = --starts[sources[edge]!]!
      targets[position] = ends[edge]!
      labels[position] = details[edge]! & ((1 << labelBits) - 1)
      causes[position] = details[edge]! >> labelBits
    }
    const { transactions } = this
    const members = this.#members
    return { transactions, explain, members, vertices, starts, targets, labels, causes }
  }
}

function upTo(count: number): Int32Array {
  const numbers = new Int32Array(count)
  for (let i = 0; i < count; i++) numbers[i] = i
  return numbers
}
