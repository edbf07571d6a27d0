import type { Message, TraceEvent } from '@lockstep/process'
import {
  commonSentence,
  type FollowerLog,
  type Glyph,
  type Legend,
  type LogRow,
  type Summary,
} from '@lockstep/sim'
import type { Command } from '../core/command.ts'
import type { StoreOp, StoreValue } from '../store/operation.ts'
import type { Watch } from '../store/messages.ts'
import { answerText, askedText } from '../store/text.ts'
import type { RaftMessage } from '../core/messages.ts'
import type { StoreView } from '../store/view.ts'
import { markText, membersText } from './mark-text.ts'

/** The meaning of the shapes and colours in this lab. */
export const legend: Legend = {
  epoch: 'term',
  shapes: {
    circle: 'follower',
    dotted: 'candidate, with a dot for each vote that it needs',
    'double-ring': 'leader',
    'small-circle': 'learner, or a node that is not a member',
  },
  glyphs: {
    triangle: 'vote',
    square: 'entries of the log',
    dot: 'heartbeat, or a check that the leader still leads',
    diamond: 'snapshot',
    chevron: 'request or answer of a client',
  },
  around:
    'The arc around a follower is its election timer; around a leader it is the time to the next heartbeat. The bar below a node shows its log: end, durable, committed, applied.',
}

/** Draws a message. An append without entries is a heartbeat. */
export function glyph(message: Message): Glyph {
  const m = message as RaftMessage | Watch
  switch (m.type) {
    case 'TimeoutNow':
    case 'RequestPreVote':
    case 'PreVote':
    case 'RequestVote':
    case 'Vote':
      return { shape: 'triangle', epoch: m.term }
    case 'AppendEntries':
      return { shape: m.entries.length === 0 ? 'dot' : 'square', epoch: m.term }
    case 'AppendResult':
      return { shape: 'square', epoch: m.term }
    case 'InstallSnapshot':
    case 'SnapshotResult':
      return { shape: 'diamond', epoch: m.term }
    case 'ConfirmLeader':
    case 'LeaderConfirmed':
    case 'ReadIndex':
    case 'ReadIndexResult':
      return { shape: 'dot', epoch: m.term }
    case 'RequestVersion':
    case 'Version':
      return { shape: 'dot', epoch: undefined }
    case 'OpenSession':
    case 'TransferLeadership':
    case 'ChangeMembership':
    case 'Members':
    case 'ForgetLeader':
    case 'ClientRequest':
    case 'ClientRead':
    case 'Watch':
    case 'ClientReply':
      return { shape: 'chevron', epoch: undefined }
    default:
      return { shape: 'disc', epoch: undefined }
  }
}

/** The summary of a node on the stage. */
export function summary(view: unknown): Summary {
  const { role, membership, term, last, durable, commit, applied, votes } = view as StoreView
  const isObserver = role === 'follower' && membership !== 'voter'
  const isStanding = role === 'candidate' || role === 'pre-candidate'
  return {
    shape: shapeOf(role, isObserver),
    role: isObserver ? membership : role,
    epoch: term,
    log: { end: last, synced: durable, commit, applied },
    ...(isStanding && votes !== null ? { votes } : {}),
    ...(isObserver ? { isJoining: true } : { timer: role === 'leader' ? 'heartbeat' : 'election' }),
  }
}

function shapeOf(role: StoreView['role'], isObserver: boolean): Summary['shape'] {
  if (role === 'leader') return 'double-ring'
  if (role !== 'follower') return 'dotted'
  return isObserver ? 'small-circle' : 'circle'
}

/** The rows of a node's log. */
export function logRows(view: unknown): readonly LogRow[] {
  const { log } = view as StoreView
  return log.map(({ index, term, command }) => ({ index, epoch: term, text: commandText(command) }))
}

/** What a leader knows of the logs of its followers (figure 2: nextIndex, matchIndex). */
export function followerLogs(view: unknown): readonly FollowerLog[] {
  const { role, followers } = view as StoreView
  return role === 'leader' ? followers.map(({ id, match, next }) => ({ id, match, next })) : []
}

/** An operation as text, with its value once that is known: 'put x = 3', 'get x → 3'. */
export function operationText(op: StoreOp, value?: StoreValue): string {
  const asked = askedText(op)
  return value === undefined || value.type === 'done' ? asked : `${asked} → ${answerText(value)}`
}

/** An event as a sentence. `undefined` for an event that is not interesting. */
export function sentence(event: TraceEvent): string | undefined {
  if (event.kind !== 'mark') return commonSentence(event)
  const { node, name, data } = event
  // A leader repeats an append at every heartbeat while a node is down. That would hide all other events.
  return name === 'sent an append again' ? undefined : `${node} ${markText(name, data)}`
}

/** The command of an entry in a few words. */
export function commandText(command: Command<StoreOp>): string {
  if (command.type === 'noop') return 'no-op'
  if (command.type === 'tick') return 'let time pass'
  if (command.type === 'limits') return 'new limits'
  if (command.type === 'open') return 'open a session'
  if (command.type === 'configure') return `members: ${membersText(command.configuration)}`
  return askedText(command.op)
}
