/** Turns the edges of a cycle into a short anomaly with a name and sentences. */
import type { Anomaly, CycleKind, Dependency } from './anomaly.ts'
import {
  orderEdge,
  byProcess,
  byRealtime,
  type Graph,
  kindMask,
  noStep,
  relayEdge,
  rw,
  wr,
  ww,
} from './graph.ts'
import { orders } from './levels.ts'
import { followsInProcess, followsInRealtime } from './timing.ts'
import type { Transactions } from './transactions.ts'

/** A dependency between two transactions, without the auxiliary vertices (relays) in between. */
export interface Hop {
  readonly from: number
  readonly to: number
  readonly label: number
  readonly cause: number
  /** For a dependency that holds only in one order of two writes: the step of the earlier write. */
  readonly assumes?: number
}

/** How far one pass looks for a shortcut through time. */
const shortcutHopsMax = 100
/** The most transactions that the text of an anomaly names. */
const namedMax = 8

/** `edges` must begin and end at one transaction. */
export function anomalyOf(graph: Graph, edges: readonly number[]): Anomaly {
  const hops = simplified(graph, hopsOf(graph, graph.targets[edges.at(-1)!]!, edges))
  const [kind, order] = [kindOf(graph, hops), orders[widestOf(hops) / byProcess]!]
  return {
    name: order === 'data' ? kind : `${kind}-${order}`,
    kind,
    order,
    text: `the transactions form the cycle ${cycleText(graph, hops)}`,
    transactions: hops.map(({ from }) => graph.transactions.idOf(graph.members[from]!)),
    cycle: hops.map((hop) => dependencyOf(graph, hop)),
  }
}

/** Shortens a cycle and picks its most severe dependencies, as far as is cheap. */
export function simplified(graph: Graph, cycle: readonly Hop[]): readonly Hop[] {
  const simple = withoutDetour(cycle).map((hop) => strongest(graph, hop))
  let hops: readonly Hop[] = simple
  for (let reach = 1; reach < simple.length; reach *= shortcutHopsMax) {
    hops = withShortcuts(graph, hops, widestOf(simple))
  }
  return hops
}

/** Such as 'T1 → T2 → T1'. */
export function cycleText({ transactions, members }: Graph, hops: readonly Hop[]): string {
  const names = hops.slice(0, namedMax).map(({ from }) => transactions.nameOf(members[from]!))
  return [...names, ...(hops.length > namedMax ? ['…'] : []), names[0]].join(' → ')
}

/** Converts a path that begins at a transaction's vertex to hops. Its elements are edges or hops. */
export function hopsOf(graph: Graph, start: number, path: readonly (number | Hop)[]): Hop[] {
  const { members, targets, labels, causes } = graph
  const hops: Hop[] = []
  let first = 0
  for (const edge of path) {
    if (typeof edge !== 'number') {
      hops.push(edge)
      continue
    }
    if (labels[edge] !== relayEdge) first = edge
    const [from, to] = [hops.at(-1)?.to ?? start, targets[edge]!]
    if (to < members.length) hops.push({ from, to, label: labels[first]!, cause: causes[first]! })
  }
  return hops
}

/**
 * A search that forbids adjacent `rw` edges may visit a transaction twice, to go round a loop between two of
 * them. That loop is a smaller cycle, and has no adjacent `rw` edges either.
 */
function withoutDetour(hops: readonly Hop[]): readonly Hop[] {
  const departures = new Map<number, number>()
  for (const [i, { from, to }] of hops.entries()) {
    departures.set(from, i)
    const begin = departures.get(to)
    if (begin !== undefined) return hops.slice(begin, i + 1)
  }
  return hops
}

/** Of several dependencies between two transactions, the one that makes the most severe cycle. */
function strongest(graph: Graph, hop: Hop): Hop {
  const { starts, targets, labels } = graph
  let best = hop
  for (let edge = starts[hop.from]!; edge < starts[hop.from + 1]!; edge++) {
    const label = labels[edge]!
    if (targets[edge] === hop.to && label <= wr && label < best.label) {
      best = { from: hop.from, to: hop.to, label, cause: graph.causes[edge]! }
    }
  }
  return best
}

function widestOf(hops: readonly Hop[]): number {
  return hops.reduce((widest, { label }) => Math.max(widest, label & ~kindMask), 0)
}

/** Replaces several hops by one, where the last transaction simply came after the first. `rw` hops stay. */
function withShortcuts(graph: Graph, hops: readonly Hop[], order: number): readonly Hop[] {
  const { transactions, members } = graph
  const short: Hop[] = []
  for (let i = 0; i < hops.length; i++) {
    let best = hops[i]!
    const { from } = best
    const end = order === 0 ? i : Math.min(hops.length, i + shortcutHopsMax)
    for (let j = i, begin = i; j < end && (hops[j]!.label & kindMask) !== rw; j++) {
      const { to } = hops[j]!
      const pair = [transactions, members[from]!, members[to]!] as const
      const inTime = order === byRealtime && followsInRealtime(...pair)
      if (j === begin || !(inTime || followsInProcess(...pair))) continue
      best = { from, to, label: orderEdge | (inTime ? byRealtime : byProcess), cause: noStep }
      i = j
    }
    short.push(best)
  }
  return short
}

/** Only a read shows that a transaction with an unknown outcome has committed, so its cycles are no G0. */
export function kindOf({ transactions, members }: Graph, hops: readonly Hop[]): CycleKind {
  const kinds = hops.map(({ label }) => label & kindMask)
  const antiDependencies = kinds.filter((kind) => kind === rw).length
  const needsRead =
    kinds.includes(wr) || hops.some(({ from }) => !transactions.isOk(members[from]!))
  if (antiDependencies === 0) return needsRead ? 'G1c' : 'G0'
  if (antiDependencies === 1) return 'G-single'
  return kinds.some((kind, i) => kind === rw && kinds.at(i - 1) === rw)
    ? 'G2-item'
    : 'G-nonadjacent'
}

export function dependencyOf(graph: Graph, hop: Hop): Dependency {
  const { transactions, members } = graph
  const { label, cause, assumes } = hop
  const [from, to] = [members[hop.from]!, members[hop.to]!]
  const ends = { from: transactions.idOf(from), to: transactions.idOf(to) }
  if (cause !== noStep) {
    const kind = label === ww ? 'ww' : label === wr ? 'wr' : 'rw'
    const text =
      assumes === undefined
        ? graph.explain(cause, label, from, to)
        : assumptionText(transactions, assumes, cause, label === rw ? from : undefined)
    return { kind, ...ends, key: transactions.keyOf(cause), text }
  }
  const [first, second] = [transactions.nameOf(from), transactions.nameOf(to)]
  if (label !== (orderEdge | byProcess))
    return { kind: 'realtime', ...ends, text: `${first} had committed before ${second} began.` }
  const text = `Client ${transactions.clientOf(to)} ran ${first} before ${second}.`
  return { kind: 'process', ...ends, text }
}

function assumptionText(
  transactions: Transactions,
  earlier: number,
  later: number,
  reader: number | undefined,
): string {
  const [first, second] = [earlier, later].map((step) => transactions.writerText(step))
  const key = transactions.keyOf(later)
  if (reader === undefined) return `Suppose that on key ${key}, ${second} came after ${first}.`
  return `${transactions.nameOf(reader)} read ${first} from key ${key}, and so missed ${second}, if that came later.`
}
