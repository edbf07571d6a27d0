import { judgeLinearizable } from '@lockstep/check'
import type { History, HistoryEvent, NodeId, Verdict } from '@lockstep/process'
import type { Judge } from '@lockstep/sim'
import { compareZxids, noZxid, type Zxid, zxidText } from '../../core/zxid.ts'
import type { TreeEvent } from '../../tree/event.ts'
import { type Access, withStaleReads } from '../stale-reads.ts'
import { english } from './english.ts'
import { nodeModel, type OrderedOp } from './model.ts'
import type { SeenNode, TreeLabOp, TreeLabValue } from './work.ts'

/** The judges of what the clients saw: the guarantees of ZooKeeper, one by one. */
export const judges: readonly Judge<TreeLabOp, TreeLabValue>[] = [
  { name: 'linearizability', judge: judgeOrdered },
  { name: 'client order', judge: judgeClientOrder },
  { name: 'one history', judge: judgeReads },
  { name: 'watch order', judge: judgeWatches },
]

type LabHistory = History<TreeLabOp, TreeLabValue>

/** An operation with its answer. */
interface Answered {
  readonly id: number
  readonly client: NodeId
  readonly op: TreeLabOp
  readonly value: TreeLabValue
}

function answeredIn(history: LabHistory): readonly Answered[] {
  const ops = new Map(history.flatMap((one) => (one.type === 'invoke' ? [[one.id, one.op]] : [])))
  return history.flatMap((one) => {
    const op = ops.get(one.id)
    if (one.type !== 'ok' || op === undefined) return []
    return [{ id: one.id, client: one.client, op, value: one.value }]
  })
}

/** Writes, and reads of the newest state, behave like one copy. */
function judgeOrdered(history: LabHistory): Verdict | undefined {
  // Nobody asks for the end of an ephemeral node.
  const mortal = new Set(
    history.flatMap((one) =>
      one.type === 'invoke' && one.op.type === 'create' && one.op.ephemeral ? [one.op.path] : [],
    ),
  )
  const ordered = new Set<number>()
  const events: HistoryEvent<OrderedOp, TreeLabValue>[] = []
  for (const event of history) {
    if (event.type !== 'invoke') {
      if (ordered.has(event.id)) events.push(event)
      continue
    }
    const { op } = event
    if (op.type === 'get' || op.type === 'watch' || op.type === 'sync') continue
    if (mortal.has(op.path)) continue
    ordered.add(event.id)
    events.push({ ...event, op: op.type === 'synced' ? { ...op, type: 'latest' } : op })
  }
  if (events.length === 0) return undefined
  const deleted = history.flatMap((one) =>
    one.type === 'invoke' && one.op.type === 'delete' ? [one.op.path] : [],
  )
  const removable = new Set([...mortal, ...deleted])
  return withStaleReads(judgeLinearizable(nodeModel, events), history, (op, value) =>
    accessOf(op, value, removable),
  )
}

/** A refusal has no zxid. It is known to be older than the creation only if nothing can remove the znode. */
function accessOf(
  op: TreeLabOp,
  { zxid }: TreeLabValue,
  removable: ReadonlySet<string>,
): Access | undefined {
  if (op.type === 'sync' || op.type === 'latest' || op.type === 'synced') return undefined
  const key = op.path
  if (op.type !== 'get' && op.type !== 'watch') {
    return zxid === null ? undefined : { is: 'write', key, zxid }
  }
  return zxid === null && removable.has(key) ? undefined : { is: 'read', key, zxid: zxid ?? noZxid }
}

/** A client never sees an older state than before, and its writes take effect in their order. */
function judgeClientOrder(history: LabHistory): Verdict | undefined {
  const by = 'client order'
  const answered = answeredIn(history)
  const last = new Map<NodeId, { readonly id: number; readonly zxid: Zxid }>()
  for (const { client, id, value } of answered) {
    const { zxid } = value
    if (zxid === null) continue
    const before = last.get(client)
    if (before !== undefined && compareZxids(zxid, before.zxid) < 0) {
      const fact = { say: 'saw-older', client, before: zxidText(before.zxid), zxid: zxidText(zxid) }
      return { is: 'violated', by, ...english.stated(fact), operations: [before.id, id] }
    }
    last.set(client, { id, zxid })
  }
  // Whoever reads a text that was written once tells when its write took effect.
  const effects = new Map(
    answered.flatMap(({ value: { node } }) => (node === null ? [] : [[node.data, node.mzxid]])),
  )
  const texts = history.flatMap((one) =>
    one.type === 'invoke' && 'data' in one.op ? [one.op.data] : [],
  )
  for (const [i, text] of texts.entries()) if (texts.indexOf(text) !== i) effects.delete(text)
  const written = new Map<NodeId, { readonly id: number; readonly zxid: Zxid }>()
  for (const event of history) {
    if (event.type !== 'invoke' || !('data' in event.op)) continue
    const { client, id, op } = event
    const zxid = effects.get(op.data)
    if (zxid === undefined) continue
    const before = written.get(client)
    if (before !== undefined && compareZxids(zxid, before.zxid) < 0) {
      const fact = { say: 'overtaken', client, data: op.data }
      return { is: 'violated', by, ...english.stated(fact), operations: [before.id, id] }
    }
    written.set(client, { id, zxid })
  }
  if (answered.length === 0) return undefined
  return { is: 'holds', ...english.stated({ say: 'in-order', answers: answered.length }) }
}

interface KnownWrite extends SeenNode {
  readonly id: number
}

/** Every answer comes from a state that the ensemble had at that transaction, however old it is. */
function judgeReads(history: LabHistory): Verdict | undefined {
  const by = 'one history'
  const answered = answeredIn(history)
  const writes = new Map<string, KnownWrite[]>()
  for (const { id, op, value } of answered) {
    if (!('data' in op) || value.refused !== null || value.zxid === null) continue
    const known = writes.get(op.path) ?? []
    writes.set(op.path, known)
    known.push({ id, data: op.data, mzxid: value.zxid })
  }
  let reads = 0
  for (const { id, op, value } of answered) {
    const { node, zxid } = value
    if (node === null || zxid === null || !('path' in op)) continue
    reads++
    const missing = writes.get(op.path)?.find((write) => {
      if (compareZxids(write.mzxid, zxid) > 0) return false
      const order = compareZxids(write.mzxid, node.mzxid)
      return order > 0 || (order === 0 && write.data !== node.data)
    })
    if (missing === undefined) continue
    const fact = {
      say: 'lacks-write',
      zxid: zxidText(zxid),
      data: missing.data,
      written: zxidText(missing.mzxid),
    }
    return { is: 'violated', by, ...english.stated(fact), operations: [missing.id, id] }
  }
  return reads === 0 ? undefined : { is: 'holds', ...english.stated({ say: 'one-history', reads }) }
}

/** A client hears of a change before it sees the new state. */
function judgeWatches(history: LabHistory): Verdict | undefined {
  /** By client and path: the read that set the watch, and what it saw. */
  const watching = new Map<string, { readonly id: number; readonly node: SeenNode }>()
  let watches = 0
  for (const { id, client, op, value } of answeredIn(history)) {
    // Some events may have come right behind the answer.
    const isLater = (event: TreeEvent): boolean =>
      value.zxid !== null && compareZxids(event.zxid, value.zxid) > 0
    const forget = ({ path }: TreeEvent): boolean => watching.delete(`${client} ${path}`)
    for (const event of value.events) if (!isLater(event) || value.node === null) forget(event)
    if (!('path' in op) || value.node === null) continue
    const name = `${client} ${op.path}`
    const watch = watching.get(name)
    if (watch !== undefined && compareZxids(value.node.mzxid, watch.node.mzxid) > 0) {
      const fact = { say: 'no-event', client, data: value.node.data, path: op.path }
      return {
        is: 'violated',
        by: 'watch order',
        ...english.stated(fact),
        operations: [watch.id, id],
      }
    }
    if (op.type === 'watch') {
      watches++
      watching.set(name, watch ?? { id, node: value.node })
    }
    for (const event of value.events) if (isLater(event)) forget(event)
  }
  return watches === 0
    ? undefined
    : { is: 'holds', ...english.stated({ say: 'events-first', watches }) }
}
