/**
 * Decides a register with reads and unique writes by one sort (Gibbons and Korach 1997).
 *
 * A write and the reads of its value form a cluster, whose operations stand together in every legal order. The
 * cluster's zone lies between its first return and its last call. Cluster A must precede B if A's first return is
 * before B's last call. If that holds both ways, they conflict. Otherwise the midpoints of the zones give an order.
 *
 * Neither result is taken on trust. An order is replayed, and a conflict is confirmed by a short search.
 */
import type { Model } from '../model.ts'
import { type Operation, withUnknownOutcome } from '../operation.ts'
import { PartitionSearch } from '../partition-search.ts'

/** The most steps to confirm a conflict, which has at most six operations. */
const confirmationStepsMax = 20_000

/** At most one of these is set. */
export interface ZoneResult<Op, Value> {
  /** An order that the model allows. */
  readonly order?: readonly Operation<Op, Value>[]
  /** Operations that no order explains, even if all other outcomes are unknown. */
  readonly conflict?: readonly Operation<Op, Value>[]
}

interface Cluster<Op, Value> {
  /** `undefined` for the initial value. */
  readonly write: Operation<Op, Value> | undefined
  readonly reads: Operation<Op, Value>[]
  firstReturn: number
  lastCall: number
}

/** Returns an order or a conflict. It has neither if the operations are of another kind, or if ties hide the order. */
export function checkZones<Op, Value, State>(
  model: Model<Op, Value, State>,
  operations: readonly Operation<Op, Value>[],
): ZoneResult<Op, Value> {
  const { order, conflict } = propose(model, operations)
  if (order !== undefined) return isLinearization(model, operations, order) ? { order } : {}
  if (conflict === undefined) return {}
  const core = new Set(conflict.filter(({ outcome }) => outcome.known))
  const relaxed = operations.map((one) => (core.has(one) ? one : withUnknownOutcome(one)))
  const progress = new PartitionSearch(model, relaxed).run(confirmationStepsMax)
  return progress === 'illegal' ? { conflict: [...core] } : {}
}

function propose<Op, Value, State>(
  model: Model<Op, Value, State>,
  operations: readonly Operation<Op, Value>[],
): ZoneResult<Op, Value> {
  const { overwrites, needs } = model
  if (overwrites === undefined || needs === undefined) return {}
  const initial = { write: undefined, reads: [], firstReturn: -Infinity, lastCall: -Infinity }
  const clusters = new Map<unknown, Cluster<Op, Value>>([[model.init, initial]])
  const reads: Operation<Op, Value>[] = []
  for (const one of operations) {
    const value = overwrites.result(one.op)
    if (value === undefined) reads.push(one)
    else if (clusters.has(value) || !overwrites.isBlind(one.op, one.outcome)) return {}
    else
      clusters.set(value, {
        write: one,
        reads: [],
        firstReturn: one.returnedAt,
        lastCall: one.calledAt,
      })
  }
  for (const read of reads.sort((a, b) => a.calledAt - b.calledAt)) {
    if (!read.outcome.known) continue
    const cell = needs.reads(read.op, read.outcome.value)[0]
    if (cell === undefined) return {}
    const cluster = clusters.get(cell.value)
    if (cluster === undefined || read.returnedAt < (cluster.write?.calledAt ?? -Infinity))
      return { conflict: [read] }
    cluster.reads.push(read)
    cluster.firstReturn = Math.min(cluster.firstReturn, read.returnedAt)
    cluster.lastCall = Math.max(cluster.lastCall, read.calledAt)
  }
  // A write with an unknown outcome that nobody read need not take effect.
  const written = [...clusters.values()].filter(({ firstReturn }) => Number.isFinite(firstReturn))
  return orderOf(initial, written)
}

function orderOf<Op, Value>(
  initial: Cluster<Op, Value>,
  written: Cluster<Op, Value>[],
): ZoneResult<Op, Value> {
  written.sort((a, b) => a.firstReturn - b.firstReturn + (a.lastCall - b.lastCall))
  const order = [...initial.reads]
  let latest = initial
  for (const cluster of written) {
    if (cluster.firstReturn < latest.lastCall)
      return { conflict: [latest, cluster].flatMap(boundsOf) }
    if (cluster.lastCall > latest.lastCall) latest = cluster
    order.push(cluster.write!)
    for (const read of cluster.reads) order.push(read)
  }
  return { order }
}

/** A cluster's write, and the reads at the ends of its zone. */
function boundsOf<Op, Value>(cluster: Cluster<Op, Value>): Operation<Op, Value>[] {
  const { write, reads, firstReturn, lastCall } = cluster
  return [
    write,
    reads.find(({ returnedAt }) => returnedAt === firstReturn),
    reads.find(({ calledAt }) => calledAt === lastCall),
  ].filter((one) => one !== undefined)
}

/** Whether the model allows this order, and it keeps both real time and the order of each client. */
function isLinearization<Op, Value, State>(
  model: Model<Op, Value, State>,
  operations: readonly Operation<Op, Value>[],
  order: readonly Operation<Op, Value>[],
): boolean {
  const places = new Map<Operation<Op, Value>, number>()
  let state: State | undefined = model.init
  let lastCall = -Infinity
  for (const one of order) {
    state = model.step(state, one.op, one.outcome)
    if (state === undefined || one.returnedAt < lastCall) return false
    lastCall = Math.max(lastCall, one.calledAt)
    places.set(one, places.size)
  }
  const lastOfClient = new Map<string, number>()
  return operations.every((one) => {
    const place = places.get(one)
    if (place === undefined) return !one.outcome.known
    if (place < (lastOfClient.get(one.client) ?? -1)) return false
    if (one.outcome.known) lastOfClient.set(one.client, place)
    return true
  })
}
