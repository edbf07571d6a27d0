import type { Message, TraceEvent } from '@lockstep/process'
import {
  causeOf,
  commonSentence,
  commonTelling,
  type FollowerLog,
  type Glyph,
  type Legend,
  type LogRow,
  type Summary,
} from '@lockstep/sim'
import type { Mark } from '../core/marks.ts'
import type { Standing, ZabMessage } from '../core/messages.ts'
import type { ZabView } from '../core/view.ts'
import { zxidText } from '../core/zxid.ts'
import { operationText } from './console.ts'
import type { LabOp } from './work.ts'

/** The meaning of the shapes and colours in this lab. */
export const legend: Legend = {
  epoch: 'epoch',
  shapes: {
    circle: 'follower',
    dotted: 'server that looks for a leader, with a dot for each vote that it needs',
    'double-ring': 'leader',
    'small-circle': 'observer, which has no vote',
  },
  glyphs: {
    triangle: 'vote',
    disc: 'step between a leader and a new follower',
    square: 'transaction, or its acknowledgement',
    diamond: 'snapshot',
    dot: 'sign of life',
    chevron: 'request or answer of a client',
  },
  around: 'The bar below a server shows its history: end, durable, committed, applied.',
}

const glyphs: Readonly<Partial<Record<ZabMessage['type'], Glyph['shape']>>> = {
  Notification: 'triangle',
  Proposal: 'square',
  Inform: 'square',
  Ack: 'square',
  Commit: 'square',
  CommitOnceSynced: 'square',
  Request: 'square',
  Declined: 'square',
  Unchanged: 'square',
  Snap: 'diamond',
  Ping: 'dot',
  Closed: 'dot',
  Connect: 'chevron',
  Write: 'chevron',
  Read: 'chevron',
  ClientReply: 'chevron',
}

/** Draws a message. */
export function glyph(message: Message): Glyph {
  const m = message as ZabMessage
  return { shape: glyphs[m.type] ?? 'disc', epoch: epochOf(m) }
}

function epochOf(m: ZabMessage): number | undefined {
  if (m.type === 'Notification') return m.vote?.epoch
  if (m.type === 'LeaderInfo' || m.type === 'NewLeader') return m.epoch
  if (m.type === 'Ack' || m.type === 'Commit' || m.type === 'CommitOnceSynced') return m.zxid.epoch
  return m.type === 'Proposal' || m.type === 'Inform' ? m.txns[0]?.zxid.epoch : undefined
}

const shapes: Readonly<Record<Standing, Summary['shape']>> = {
  looking: 'dotted',
  following: 'circle',
  leading: 'double-ring',
  observing: 'small-circle',
}

const roles: Readonly<Record<Standing, string>> = {
  looking: 'looking',
  following: 'follower',
  leading: 'leader',
  observing: 'observer',
}

/** The summary of a server on the stage. */
export function summary(view: unknown): Summary {
  const seen = view as ZabView
  const { standing, currentEpoch, last, durable, committed, applied, supporters, needed } = seen
  return {
    shape: shapes[standing],
    role: roles[standing],
    epoch: currentEpoch,
    log: { end: last, synced: durable, commit: committed, applied },
    // An observer that looks for a leader needs no votes.
    ...(standing === 'looking' && seen.vote !== null
      ? { votes: { granted: supporters, needed } }
      : {}),
  }
}

/** The rows of a server's history. */
export function logRows(view: unknown): readonly LogRow[] {
  return (view as ZabView).txns.map(({ index, zxid, op }) => ({
    index,
    epoch: zxid.epoch,
    label: zxidText(zxid),
    // A transaction of the leader itself has no operation.
    text: op === null ? '–' : operationText(op as LabOp),
  }))
}

/** What a leader knows of the histories of its followers. */
export function followerLogs(view: unknown): readonly FollowerLog[] {
  return (view as ZabView).followers.map(({ id, acked, sent }) => ({
    id,
    match: acked,
    next: Math.max(acked, sent) + 1,
  }))
}

type Said = (field: string) => string

/** What follows the name of the server, by mark. */
const texts: Readonly<Record<Mark, (said: Said) => string>> = {
  'started an election': (said) => `looks for a leader, in round ${said('round')}`,
  'changed its vote': (said) => `now votes for ${said('leader')}`,
  'joined a later round': (said) => `joins round ${said('round')} of the election`,
  'chose a leader': (said) => `takes ${said('leader')} for the leader`,
  'proposed an epoch': (said) => `proposes epoch ${said('epoch')}`,
  'accepted an epoch': (said) => `accepts epoch ${said('epoch')}`,
  'synchronized a follower': (said) => `${ways[said('way')] ?? ''} ${said('follower')}`,
  'truncated its history': (said) =>
    `removes transactions after ${said('after')}: ${said('removed')}`,
  'installed a snapshot': (said) => `has the state after transaction ${said('at')} from a snapshot`,
  'kept its history': (said) => `keeps its history, which has all of the snapshot at ${said('at')}`,
  'took a snapshot': (said) => `takes a snapshot after ${said('index')} transactions`,
  'became leader': (said) => `leads epoch ${said('epoch')}`,
  'became up to date': (said) => `is up to date in epoch ${said('epoch')}`,
  'left its leader': (said) => `leaves its leader: ${said('reason')}`,
  'stopped leading': (said) => `stops leading: ${said('reason')}`,
  'began to queue requests': () => 'is busy, and queues further requests',
  'left requests open': (said) => `cannot tell what became of open requests: ${said('open')}`,
  'refused a message': (said) => `refuses a message of ${said('from')}`,
  'refused a follower': (said) =>
    `refuses to lead ${said('follower')}, which claims what cannot be`,
  'met another ensemble': (said) => `ignores ${said('from')}, which belongs to another ensemble`,
  'found a lost disk': (said) => `learns that ${said('follower')} has lost its disk`,
}

const ways: Readonly<Record<string, string>> = {
  diff: 'sends the missing transactions to',
  trunc: 'orders to remove the surplus transactions of',
  snap: 'sends a snapshot to',
}

function isMark(name: string): name is Mark {
  return Object.hasOwn(texts, name)
}

/** An event as a sentence. `undefined` for an event that is not interesting. */
export function sentence(event: TraceEvent): string | undefined {
  // A live node also has the marks of its host.
  if (event.kind !== 'mark' || !isMark(event.name)) return commonSentence(event)
  const fields = new Map<string, unknown>(Object.entries((event.data as object | undefined) ?? {}))
  const text = texts[event.name]((field) => String(fields.get(field)))
  return `${event.node} ${text}`
}

/** One or two sentences about a step: what reached a server, and what it did. */
export function tell(events: readonly TraceEvent[]): string {
  const [first] = events
  const news = events.flatMap((event) => (event.kind === 'mark' ? (sentence(event) ?? []) : []))
  if (first === undefined || news.length === 0) return commonTelling(events)
  const said = first.kind === 'mark' ? news : [causeOf(first), ...news]
  return said.map((text) => `${text}.`).join(' ')
}
