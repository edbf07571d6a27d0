/** Reads from a protocol's trace what its nodes had stored and sent. The trace is the same in every language. */
import type { Fact, NodeId, TraceEvent } from '@lockstep/process'
import { clippedToFit } from '@lockstep/process/internal'
import { asyncViews, type Run } from '@lockstep/sim'
import { formatValue } from '../answer/format-value.ts'

/** A write is `replaced` once a later one of its name is synced, and `lost` if a crash dropped it. */
export const writeStatuses = ['synced', 'unsynced', 'replaced', 'lost'] as const

/** The most nodes of a state, and the most writes and messages of each. */
export const stateLimits = { nodesMax: 12, writesMax: 8, messagesMax: 6 } as const
const nameLengthMax = 64

/** One write of a durable value. */
interface StoredValue {
  readonly at: number
  readonly name: string
  readonly value: string
  readonly status: (typeof writeStatuses)[number]
}

/** A message, with its copies and retries. `at` is the time of the first. */
interface SentMessage {
  readonly at: number
  /** Its type and its body. */
  readonly message: string
  readonly to: readonly NodeId[]
  /** The nodes that no copy had reached. */
  readonly undelivered: readonly NodeId[]
}

/** A node's latest writes and messages, oldest first. Current values are kept before replaced ones. */
export interface NodeState {
  readonly id: NodeId
  readonly isDown: boolean
  readonly stored: readonly StoredValue[]
  readonly sent: readonly SentMessage[]
  readonly omitted: { readonly writes: number; readonly messages: number }
}

/** What each node had stored and sent at one moment. Times are in microseconds, and values are short literals. */
export interface ClusterState {
  readonly at: number
  /** The wrong reply. Without one, the state is that of the verdict. */
  readonly reply?: Fact
  readonly nodes: readonly NodeState[]
}

/** The state of a run of async nodes when a reply left its node. */
export function clusterStateOf(
  { trace, clients, verdict, steps }: Run,
  reply: { readonly fact: Fact; readonly step?: number } | undefined,
): ClusterState {
  const lastStep = reply?.step ?? (verdict.is === 'violated' ? verdict.step : undefined) ?? steps
  const rows = [...trace.events()].filter(({ step }) => step <= lastStep)
  // The faults that follow a step carry its number too.
  const end = rows.findLastIndex(({ kind, step }) => kind === 'send' && step === reply?.step)
  const events = end < 0 ? rows : rows.slice(0, end + 1)
  const started = events.flatMap(({ kind, node = '' }) => (kind === 'start' ? [node] : []))
  const ids = [...new Set(started)].filter((id) => !clients.includes(id))
  const delivered = new Set(
    events.flatMap(({ kind, cause }) => {
      const copy = kind === 'deliver' ? events[cause] : undefined
      return (copy?.kind === 'duplicate' ? copy.cause : copy?.row) ?? []
    }),
  )
  const isMissing = ({ row, peer = '' }: TraceEvent): boolean =>
    ids.includes(peer) && !delivered.has(row)
  const nodes = ids.slice(0, stateLimits.nodesMax).map((id): NodeState => {
    const own = events.filter(({ node }) => node === id)
    const [writes, messages] = [writesOf(own), messagesOf(own, isMissing)]
    const [stored, sent] = [mostRelevant(writes), messages.slice(-stateLimits.messagesMax)]
    return {
      id,
      isDown: own.findLast(({ kind }) => kind === 'start' || kind === 'crash')?.kind === 'crash',
      stored,
      sent,
      omitted: { writes: writes.length - stored.length, messages: messages.length - sent.length },
    }
  })
  return { at: events.at(-1)?.at ?? 0, ...(reply && { reply: reply.fact }), nodes }
}

interface Write {
  readonly at: number
  readonly position: number
  readonly name: unknown
  readonly value: unknown
  status: StoredValue['status']
}

function writesOf(events: readonly TraceEvent[]): readonly Write[] {
  const writes: Write[] = []
  const unsynced: Write[] = []
  const onDisk = new Map<unknown, Write>()
  const persist = (count: number): void => {
    for (const write of unsynced.splice(0, count)) {
      const before = onDisk.get(write.name)
      if (before !== undefined) before.status = 'replaced'
      write.status = 'synced'
      onDisk.set(write.name, write)
    }
  }
  for (const { kind, at, value, data } of events) {
    if (kind === 'append' && Array.isArray(data)) {
      const write: Write = {
        at,
        position: value,
        name: data[0],
        value: data[1],
        status: 'unsynced',
      }
      writes.push(write)
      unsynced.push(write)
    } else if (kind === 'sync') {
      persist(unsynced.findLastIndex(({ position }) => position <= value) + 1)
    } else if (kind === 'crash') {
      persist(unsynced.length - value)
      for (const write of unsynced.splice(0)) write.status = 'lost'
    }
  }
  return writes
}

/** Prefers each name's last synced, unsynced and lost write to all others, and then the later to the earlier. */
function mostRelevant(writes: readonly Write[]): readonly StoredValue[] {
  const last = new Map(writes.map((one) => [`${one.status} ${formatValue(one.name)}`, one]))
  const current = new Set([...last.values()].filter(({ status }) => status !== 'replaced'))
  const kept = writes
    .toSorted((one, other) => Number(current.has(one)) - Number(current.has(other)))
    .slice(-stateLimits.writesMax)
  return writes
    .filter((one) => kept.includes(one))
    .map(({ at, name, value, status }) => ({
      at,
      name: oneLine(
        clippedToFit(typeof name === 'string' ? name : formatValue(name), nameLengthMax),
      ),
      value: oneLine(formatValue(value)),
      status,
    }))
}

/** Equal messages count as one, so that retries and gossip do not crowd out the rest. */
function messagesOf(
  events: readonly TraceEvent[],
  isMissing: (send: TraceEvent) => boolean,
): readonly SentMessage[] {
  const groups = new Map<string, { at: number; message: string; reached: Map<NodeId, boolean> }>()
  for (const send of events.filter(({ kind }) => kind === 'send')) {
    const { at, name, data, peer = '' } = send
    const { body, id, re } = Object(data) as Partial<Record<'body' | 'id' | 're', unknown>>
    // Different requests stay apart, and so do their replies, unless they are heartbeats.
    const isHeartbeat = asyncViews.glyph({ type: name }, send).isQuiet === true
    const key = JSON.stringify([name, body, isHeartbeat || [id, re, re === undefined || peer]])
    const message = oneLine(
      body === undefined || body === null ? name : `${name} ${formatValue(body)}`,
    )
    const group = groups.get(key) ?? { at, message, reached: new Map<NodeId, boolean>() }
    group.reached.set(peer, group.reached.get(peer) === true || !isMissing(send))
    groups.set(key, group)
  }
  return Array.from(groups.values(), ({ at, message, reached }) => {
    const to = [...reached.keys()].slice(0, stateLimits.nodesMax)
    return { at, message, to, undelivered: to.filter((id) => reached.get(id) === false) }
  })
}

function oneLine(text: string): string {
  return text.replaceAll(/[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, '\ufffd')
}
