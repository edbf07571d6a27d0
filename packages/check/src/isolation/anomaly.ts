import type { Scalar } from './transaction.ts'
import type { Transactions } from './transactions.ts'

/**
 * The cycles of Adya's theory, by the dependencies that they contain.
 *
 * | name | dependencies |
 * |---|---|
 * | G0 | only write-write |
 * | G1c | write-read and write-write |
 * | G-single | exactly one read-write: read skew |
 * | G-nonadjacent | several read-write, no two in a row: long fork |
 * | G2-item | two read-write in a row: write skew |
 */
export type CycleKind = 'G0' | 'G1c' | 'G-single' | 'G-nonadjacent' | 'G2-item'

/**
 * The anomalies that need no cycle.
 *
 * | name | what happened |
 * |---|---|
 * | G1a | a read saw a write of a failed transaction |
 * | G1b | a read saw a write that its transaction overwrote or appended to later |
 * | lost-update | two transactions read one version of a key, and both wrote the key |
 * | internal | a transaction did not see its own write |
 * | future-read | a transaction saw a write that it made only later |
 * | incompatible-order | no order of the appends to a key explains its reads |
 * | duplicate-elements | a list has one append twice |
 * | garbage-read | a read saw a value that nobody wrote |
 * | changed-answer | a response has different steps from its request |
 */
export type DirectKind =
  | 'G1a'
  | 'G1b'
  | 'lost-update'
  | 'internal'
  | 'future-read'
  | 'incompatible-order'
  | 'duplicate-elements'
  | 'garbage-read'
  | 'changed-answer'

/** The order that a cycle needs besides data dependencies: none, each client's, or real time. */
export type Order = 'data' | 'process' | 'realtime'

/** One transaction must come before another one. */
export interface Dependency {
  /** `ww`: `to` overwrote `from`. `wr`: `to` read from `from`. `rw`: `from` missed a write of `to`. */
  readonly kind: 'ww' | 'wr' | 'rw' | 'process' | 'realtime'
  /** The ids of the transactions in the history. */
  readonly from: number
  readonly to: number
  readonly key?: Scalar
  /** The reason, as a sentence. */
  readonly text: string
}

/** One example of an anomaly. */
export interface Anomaly {
  /** Its kind, with the order if it needs one: 'G1a', 'G-single-realtime'. */
  readonly name: string
  readonly kind: CycleKind | DirectKind
  readonly order: Order
  /** What happened, as a clause. */
  readonly text: string
  /** The ids of the transactions that take part. */
  readonly transactions: readonly number[]
  /** The edges of the cycle, in order. Empty if the anomaly needs no cycle. */
  readonly cycle: readonly Dependency[]
}

/** Keeps the first example of each anomaly that needs no cycle. */
export class DirectAnomalies {
  readonly found: Map<DirectKind, Anomaly> = new Map()
  readonly #transactions: Transactions

  constructor(transactions: Transactions) {
    this.#transactions = transactions
  }

  /** `rest` continues a sentence that begins with the name of the first transaction. */
  add(kind: DirectKind, involved: readonly [number, ...number[]], rest: () => string): void {
    if (this.found.has(kind)) return
    const text = `${this.#transactions.nameOf(involved[0])} ${rest()}`
    const transactions = [...new Set(involved.map((one) => this.#transactions.idOf(one)))]
    this.found.set(kind, { name: kind, kind, order: 'data', text, transactions, cycle: [] })
  }
}
