import { unreachable } from '@lockstep/process'
import type { Entry } from '../../core/command.ts'
import type {
  AppendEntries,
  AppendResult,
  RaftMessage,
  VersionMessage,
} from '../../core/messages.ts'
import type { StoreOp } from '../../store/operation.ts'
import { askedText } from '../../store/text.ts'
import { changeText } from '../changes.ts'
import { commandText } from '../stage.ts'
import { entriesText, sentText } from './sent.ts'
import type { LabMessage, Step } from './step.ts'

/** What a message says to the node that gets it, and what the node does: one or two sentences. */
export function receivedText(step: Step, m: LabMessage): readonly (string | undefined)[] {
  const refused = step.marked('refused a message')
  if (refused !== undefined) return [refused]
  const { node } = step
  const peer = String(step.first.peer)
  if (step.marked('stepped down') !== undefined && 'term' in m && !step.sent('TimeoutNow'))
    return [`${node} hears of the later term ${m.term} from ${peer}, and stops leading`]
  switch (m.type) {
    case 'RequestPreVote':
    case 'PreVote':
    case 'RequestVote':
    case 'Vote':
    case 'TimeoutNow':
      return electionText(step, m, peer)
    case 'AppendEntries':
      return appendText(step, m, peer)
    case 'AppendResult':
      return resultText(step, m, peer)
    case 'InstallSnapshot':
    case 'SnapshotResult':
      return snapshotText(step, m, peer)
    case 'ConfirmLeader':
    case 'LeaderConfirmed':
    case 'ReadIndex':
    case 'ReadIndexResult':
      return readText(step, m, peer)
    case 'RequestVersion':
      return [`${peer} asks ${node} for its version`]
    case 'Version':
      return [`${peer} tells ${node} its version`, step.lastMark]
    case 'ClientReply':
      return [`${node} gets an answer from ${peer}`]
    case 'OpenSession':
    case 'ClientRequest':
    case 'ClientRead':
    case 'Watch':
    case 'ChangeMembership':
    case 'TransferLeadership':
    case 'Members':
    case 'ForgetLeader':
      return [
        `${node} gets a request of ${peer}: ${requestText(m)}`,
        step.lastMark ?? sentText(step),
      ]
    default:
      return unreachable(m)
  }
}

type OfElection = Extract<
  RaftMessage,
  { readonly type: 'RequestPreVote' | 'PreVote' | 'RequestVote' | 'Vote' | 'TimeoutNow' }
>

function electionText(step: Step, m: OfElection, peer: string): readonly (string | undefined)[] {
  const { node } = step
  switch (m.type) {
    case 'TimeoutNow':
      return [`${peer} tells ${node} to start an election at once`, step.lastMark]
    case 'RequestPreVote':
      if (step.lastMark !== undefined) return [step.lastMark]
      return step.sent('PreVote')?.message.granted === true
        ? [`${peer} asks for support, and ${node} would vote for it`]
        : [`${peer} asks for support, and ${node} would not vote for it`]
    case 'PreVote':
      if (!m.granted) return [`${peer} would not vote for ${node}`, step.lastMark]
      if (step.marked('started an election') === undefined)
        return [`${peer} would vote for ${node}`]
      return [
        `${peer} would vote for ${node}`,
        `Now ${node} has enough support, and starts an election in term ${m.term}`,
      ]
    case 'RequestVote':
      if (step.lastMark !== undefined) return [step.lastMark]
      return step.events.some(({ kind }) => kind === 'append')
        ? [`${node} gets the request of ${peer} for term ${m.term}, and writes its vote down`]
        : [`${node} gets the request of ${peer} for term ${m.term}`, sentText(step)]
    case 'Vote':
      if (!m.granted) return [`${peer} does not vote for ${node}`, step.lastMark]
      return step.marked('became leader') === undefined
        ? [`${node} gets the vote of ${peer}`]
        : [
            `${node} gets the vote of ${peer}`,
            `Now ${node} has enough votes, and leads term ${m.term}`,
          ]
    default:
      return unreachable(m)
  }
}

function appendText(step: Step, m: AppendEntries, peer: string): readonly (string | undefined)[] {
  const { node } = step
  const { entries, prevIndex } = m
  if (step.marked('rejected an append') !== undefined) {
    return [`${node} refuses entries of ${peer}, because its own log differs at entry ${prevIndex}`]
  }
  const news = step.lastMark ?? (step.sent('ClientReply') && sentText(step))
  if (entries.length === 0) return [`${node} gets a heartbeat from ${peer}`, news]
  const [first] = entries
  const isOne = first !== undefined && entries.length === 1
  const command = isOne ? ` (${commandText((first as Entry<StoreOp>).command)})` : ''
  const again = step.events.some(({ kind }) => kind === 'append') ? '' : ' once more'
  return [`${node} gets ${entriesText(entries)}${command} from ${peer}${again}`, news]
}

function resultText(step: Step, m: AppendResult, peer: string): readonly (string | undefined)[] {
  const { node, answered } = step
  if (!m.success) return [`The log of ${peer} differs at entry ${m.rejected}`, sentText(step)]
  if (m.match === 0) return [`${node} hears that the log of ${peer} is empty`, sentText(step)]
  const heard = `${peer} has entry ${m.match} on its disk`
  if (answered !== undefined)
    return [heard, `That makes a majority, so ${node} commits it and answers ${answered}`]
  const done = step.lastMark ?? sentText(step)
  return done === undefined ? [`${node} hears that ${heard}`] : [heard, done]
}

type OfSnapshot = Extract<RaftMessage, { readonly type: 'InstallSnapshot' | 'SnapshotResult' }>

function snapshotText(step: Step, m: OfSnapshot, peer: string): readonly (string | undefined)[] {
  const { node } = step
  if (m.type === 'SnapshotResult')
    return [`${peer} has ${m.received} pieces of the snapshot`, sentText(step)]
  if (step.lastMark !== undefined) return [step.lastMark]
  return m.pieces.length + m.sessions.length === 0
    ? [`${peer} offers ${node} a snapshot, because its log no longer has the entries`]
    : [`${node} gets a part of the snapshot from ${peer}`]
}

type OfReads = Extract<
  RaftMessage,
  { readonly type: 'ConfirmLeader' | 'LeaderConfirmed' | 'ReadIndex' | 'ReadIndexResult' }
>

function readText(step: Step, m: OfReads, peer: string): readonly (string | undefined)[] {
  const { node } = step
  if (m.type === 'ConfirmLeader') {
    return step.sent('LeaderConfirmed')?.message.round === 0
      ? [`${node} tells ${peer} that it no longer leads`]
      : [`${node} confirms that ${peer} still leads`]
  }
  if (m.type === 'LeaderConfirmed') {
    return m.round === 0
      ? [`${peer} knows of a later leader than ${node}`]
      : [`${peer} confirms that ${node} still leads`, sentText(step)]
  }
  if (m.type === 'ReadIndex') return [`${peer} asks ${node} how much is committed`, sentText(step)]
  return [`${node} hears from ${peer} that entry ${m.index} is committed`, sentText(step)]
}

type Request = Exclude<
  LabMessage,
  | OfElection
  | OfSnapshot
  | OfReads
  | AppendEntries
  | AppendResult
  | VersionMessage
  | { readonly type: 'ClientReply' }
>

/** What a client wants, in a few words. */
export function requestText(m: Request): string {
  switch (m.type) {
    case 'OpenSession':
      return 'open a session'
    case 'ClientRequest':
    case 'ClientRead':
      return askedText(m.op as StoreOp)
    case 'Watch':
      return 'watch'
    case 'ChangeMembership':
      return changeText({ type: 'change', change: m.change })
    case 'TransferLeadership':
      return `transfer leadership to ${m.to}`
    case 'Members':
      return 'name the members'
    case 'ForgetLeader':
      return 'forget the leader'
    default:
      return unreachable(m)
  }
}
