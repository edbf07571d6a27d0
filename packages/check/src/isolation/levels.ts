import type { Anomaly, Order } from './anomaly.ts'

/**
 * The isolation levels, the strongest first. The `strong-session` ones also keep the order of each client's
 * transactions, and the `strong` and `strict` ones keep the order in real time.
 */
export const isolationLevels = [
  'strict-serializable',
  'strong-session-serializable',
  'strong-snapshot-isolation',
  'serializable',
  'strong-session-snapshot-isolation',
  'repeatable-read',
  'snapshot-isolation',
  'read-committed',
  'read-uncommitted',
] as const

/** The name of an isolation level, as Elle spells it. */
export type IsolationLevel = (typeof isolationLevels)[number]

/** Each rank forbids the anomalies of its own and of all lower ranks. */
const [uncommitted, committed, snapshot, serial] = [0, 1, 2, 3]

const ranks: Readonly<Record<Anomaly['kind'], number>> = {
  'changed-answer': uncommitted,
  'garbage-read': uncommitted,
  'duplicate-elements': uncommitted,
  G0: uncommitted,
  G1a: committed,
  G1b: committed,
  G1c: committed,
  internal: committed,
  'future-read': committed,
  'incompatible-order': committed,
  'lost-update': snapshot,
  'G-single': snapshot,
  'G-nonadjacent': snapshot,
  'G2-item': serial,
}

/** From the weakest constraint to the strongest. */
export const orders: readonly Order[] = ['data', 'process', 'realtime']

type Strength = readonly [rank: number, order: Order]

/** Adya's repeatable read differs from serializable only in predicates, and these histories have none. */
const strengths: Readonly<Record<IsolationLevel, Strength>> = {
  'strict-serializable': [serial, 'realtime'],
  'strong-session-serializable': [serial, 'process'],
  serializable: [serial, 'data'],
  'repeatable-read': [serial, 'data'],
  'strong-snapshot-isolation': [snapshot, 'realtime'],
  'strong-session-snapshot-isolation': [snapshot, 'process'],
  'snapshot-isolation': [snapshot, 'data'],
  'read-committed': [committed, 'data'],
  'read-uncommitted': [uncommitted, 'data'],
}

function covers([rank, order]: Strength, [otherRank, otherOrder]: Strength): boolean {
  return rank >= otherRank && orders.indexOf(order) >= orders.indexOf(otherOrder)
}

/** Whether a level rules out an anomaly. */
export function forbids(
  level: IsolationLevel,
  { kind, order }: Pick<Anomaly, 'kind' | 'order'>,
): boolean {
  return covers(strengths[level], [ranks[kind], order])
}

/** Whether every history of one level also satisfies another. */
export function implies(level: IsolationLevel, other: IsolationLevel): boolean {
  return covers(strengths[level], strengths[other])
}

/** A level's constraint on the order of transactions; `undefined` below snapshot isolation. */
export function constraintOf(level: IsolationLevel): OrderConstraint | undefined {
  const [rank, order] = strengths[level]
  return rank < snapshot ? undefined : { isSerial: rank === serial, order }
}

/** Whether transactions must run serially or on snapshots, and which order they must respect. */
export interface OrderConstraint {
  readonly isSerial: boolean
  readonly order: Order
}

/** Sorts the anomalies that break the weakest levels to the front. */
export function bySeverity(a: Anomaly, b: Anomaly): number {
  return orders.indexOf(a.order) - orders.indexOf(b.order) || ranks[a.kind] - ranks[b.kind]
}

/** The levels that no other one of them implies. They must be sorted as `isolationLevels` is. */
export function strongestOf(levels: readonly IsolationLevel[]): readonly IsolationLevel[] {
  return levels.filter((level, i) => !levels.slice(0, i).some((other) => implies(other, level)))
}
