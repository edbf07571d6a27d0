/**
 * Infers dependencies from registers. A read names the write that it saw, but a write destroys what was
 * there. So the order of a key's versions is known only in part:
 *
 * - the empty register comes before every write;
 * - a transaction that reads a version and then writes comes after that version;
 * - the writes of one client follow each other, if the order of each client counts;
 * - in real time, a version that existed at some moment comes before each one that is written or read by a
 *   transaction that began later.
 *
 * Every anomaly that follows from this is real. The rest of the order is left to a search.
 */
import { nil } from '../columns/tape.ts'
import type { DirectAnomalies, DirectKind } from './anomaly.ts'
import { RangeEdges } from './range-edges.ts'
import { byProcess, byRealtime, type Explain, type GraphBuilder, noStep, rw, wr } from './graph.ts'
import { firstLater, sortedBy } from './timing.ts'
import type { Transactions } from './transactions.ts'
import type { Versions } from './versions.ts'

/** Adds the dependencies between transactions on registers, and reports the anomalies that need no cycle. */
export function inferFromRegisters(
  graph: GraphBuilder,
  anomalies: DirectAnomalies,
  versions: Versions,
): Explain {
  const { transactions: all } = graph
  const inference = new Inference(graph, anomalies)
  for (let key = 0; key < all.keyCount; key++) inference.readKey(all.stepsOn(key))
  // Only now is it known which transactions with an unknown outcome have committed.
  for (let key = 0; key < all.keyCount; key++) inference.orderKey(key, versions)
  return (step, label, from, to) => explain(all, step, label, from, to)
}

function readText(all: Transactions, read: number): string {
  const word = all.value[read]!
  return `read ${word === nil ? 'nothing' : all.scalarOf(word)} from key ${all.keyOf(read)}`
}

function explain(all: Transactions, read: number, label: number, from: number, to: number): string {
  const [first, second, text] = [all.nameOf(from), all.nameOf(to), readText(all, read)]
  if (label === wr) return `${second} ${text}, which ${first} wrote.`
  const written = all.scalarOf(all.value[all.writesToKeyOf(read, to).at(-1)!]!)
  const missed = `${first} ${text}, and so missed the write of ${written} by ${second}`
  if (label === rw) return `${missed}${all.value[read] === nil ? '' : ', which had read the same'}.`
  const seen = all.scalarOf(all.value[read]!)
  return label === (rw | byProcess)
    ? `${missed}, whose client had written ${seen} before.`
    : `${missed}, which was written or read after ${seen} existed.`
}

/** A version is the last write of a transaction to a key, if the transaction did not fail. */
class Inference {
  readonly #all: Transactions
  readonly #graph: GraphBuilder
  readonly #anomalies: DirectAnomalies
  /** The writes of the present key by their values. */
  readonly #writes = new Map<number, number>()
  readonly #isVersion: Uint8Array
  /** Links a version to its first read, and each read to the next one of the same version. */
  readonly #nextRead: Int32Array
  /** For a version: the last call of a transaction that wrote or read it. */
  readonly #usedAt: Float64Array
  /** 1 for a transaction with a write that another one read. */
  readonly #isSeen: Uint8Array
  /** For each transaction: the last key of which it has a version. */
  readonly #written: Int32Array
  /** For each client: its latest version, while a key is followed backwards. */
  readonly #latest: Int32Array

  constructor(graph: GraphBuilder, anomalies: DirectAnomalies) {
    const all = (this.#all = graph.transactions)
    this.#graph = graph
    this.#anomalies = anomalies
    this.#isVersion = new Uint8Array(all.owner.length)
    this.#nextRead = new Int32Array(all.owner.length).fill(noStep)
    this.#usedAt = new Float64Array(all.owner.length)
    this.#isSeen = new Uint8Array(all.count)
    this.#written = new Int32Array(all.count).fill(-1)
    this.#latest = new Int32Array(all.calls.clients.length).fill(noStep)
  }

  /** Finds the version that each read saw. */
  readKey(steps: Int32Array): void {
    const all = this.#all
    const { owner, isWrite, value } = all
    const reads: number[] = []
    let last = noStep
    this.#writes.clear()
    for (const step of steps) {
      const by = owner[step]!
      const own = last !== noStep && owner[last] === by ? last : noStep
      if (isWrite[step] === 1) {
        if (own !== noStep) this.#isVersion[own] = 0
        if (!all.hasFailed(by)) this.#isVersion[step] = 1
        if (!all.hasFailed(by)) this.#written[by] = all.key[step]!
        this.#usedAt[step] = all.calls.calledAt[by]!
        all.enter(this.#writes, (last = step))
      } else if (own === noStep) reads.push(step)
      else if (value[own] !== value[step]) {
        all.rejectMixedTypes(this.#writes, value[step]!, step)
        this.#report(
          'internal',
          step,
          by,
          ` just after it had written ${all.scalarOf(value[own]!)}`,
        )
      }
    }
    const ofNothing = reads.filter((read) => value[read] === nil)
    if (ofNothing.length > 0) {
      const writers = Array.from(this.#versionsOf(steps), (version) => owner[version]!)
      this.#updatersOf(ofNothing)
      this.#addMisses(ofNothing, writers)
    }
    for (const read of reads.toReversed()) if (value[read] !== nil) this.#link(read)
    for (const step of steps) {
      if (this.#isVersion[step] === 0 || this.#nextRead[step] === noStep) continue
      const ofVersion = this.#readsOf(step)
      this.#addMisses(ofVersion, this.#updatersOf(ofVersion))
    }
  }

  /** Puts readers before the writers that came later by the order of a client, or by real time. */
  orderKey(key: number, open: Versions): void {
    const all = this.#all
    const { owner } = all
    const versions = this.#versionsOf(all.stepsOn(key)).filter(
      (version) => all.isOk(owner[version]!) || this.#isSeen[owner[version]!] === 1,
    )
    open.addKey(versions, (version) => this.#readsOf(version).map((read) => owner[read]!))
    const byUse = sortedBy(Int32Array.from(versions), this.#usedAt)
    const ranges = new RangeEdges(
      this.#graph,
      Array.from(byUse, (version) => owner[version]!),
    )
    for (const version of versions.toReversed()) {
      const [by, reads] = [owner[version]!, this.#readsOf(version)]
      const successor = this.#successorOf(version)
      let existedAt = all.returnedAt(by)
      for (const read of reads) existedAt = Math.min(existedAt, all.returnedAt(owner[read]!))
      const first = reads.length === 0 ? 0 : firstLater(byUse, this.#usedAt, 0, existedAt)
      for (const read of reads) {
        if (successor !== undefined) this.#graph.add(owner[read]!, successor, rw | byProcess, read)
        ranges.connect(owner[read]!, rw | byRealtime, read, first, by)
      }
    }
  }

  /** The next transaction of the same client that wrote the key. Versions must come last first. */
  #successorOf(version: number): number | undefined {
    const { owner, key, calls } = this.#all
    if (!this.#all.isOk(owner[version]!)) return undefined
    const client = calls.client[owner[version]!]!
    const next = this.#latest[client]!
    this.#latest[client] = version
    return next !== noStep && key[next] === key[version] ? owner[next] : undefined
  }

  #versionsOf(steps: Int32Array): number[] {
    const versions: number[] = []
    for (const step of steps) if (this.#isVersion[step] === 1) versions.push(step)
    return versions
  }

  #readsOf(version: number): readonly number[] {
    const reads: number[] = []
    for (let read = this.#nextRead[version]!; read !== noStep; read = this.#nextRead[read]!)
      reads.push(read)
    return reads
  }

  #link(read: number): void {
    const all = this.#all
    const [by, write] = [all.owner[read]!, this.#writes.get(all.value[read]!)]
    if (write === undefined) {
      all.rejectMixedTypes(this.#writes, all.value[read]!, read)
      return this.#report('garbage-read', read, by, ', which nobody wrote')
    }
    const writer = all.owner[write]!
    if (writer === by) return this.#report('future-read', read, by, ' before it wrote that')
    if (all.hasFailed(writer))
      return this.#report('G1a', read, writer, `, but its writer ${all.nameOf(writer)} failed`)
    if (this.#isVersion[write] === 0)
      return this.#report('G1b', read, writer, `, which ${all.nameOf(writer)} went on to overwrite`)
    this.#graph.add(writer, by, wr, read)
    this.#isSeen[writer] = 1
    this.#usedAt[write] = Math.max(this.#usedAt[write]!, all.calls.calledAt[by]!)
    this.#nextRead[read] = this.#nextRead[write]!
    this.#nextRead[write] = read
  }

  /** The transactions that read one version and then wrote the key. Two of them are a lost update. */
  #updatersOf(reads: readonly number[]): readonly number[] {
    const all = this.#all
    const updaters: number[] = []
    for (const read of reads) {
      const by = all.owner[read]!
      if (this.#written[by] === all.key[read] && updaters.at(-1) !== by) updaters.push(by)
    }
    const [first, second] = updaters
    if (first !== undefined && second !== undefined) {
      const text = (): string =>
        `and ${all.nameOf(second)} both ${readText(all, reads[0]!)}, and both wrote it`
      this.#anomalies.add('lost-update', [first, second], text)
    }
    return updaters
  }

  #addMisses(reads: readonly number[], later: readonly number[]): void {
    if (later.length === 0) return
    const ranges = new RangeEdges(this.#graph, later)
    for (const read of reads) ranges.connect(this.#all.owner[read]!, rw, read)
  }

  #report(kind: DirectKind, read: number, other: number, rest: string): void {
    const text = (): string => `${readText(this.#all, read)}${rest}`
    this.#anomalies.add(kind, [this.#all.owner[read]!, other], text)
  }
}
