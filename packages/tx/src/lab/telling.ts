import { type Message, type TraceEvent, unreachable } from '@lockstep/process'
import { commonTelling } from '@lockstep/sim'
import type { BranchEnd } from '../resource.ts'
import { shortName } from './transaction-text.ts'
import { isOfLab, sentence } from './views.ts'

/** What reached a participant, and what it did: one short sentence each. */
export function tell(events: readonly TraceEvent[]): string {
  const [first] = events
  if (first === undefined) return ''
  const marks = events.flatMap((event) => (event.kind === 'mark' ? (sentence(event) ?? []) : []))
  const sent = events.flatMap((event) => (event.kind === 'send' ? [sentText(event)] : []))
  const did = [...marks, ...sent].map((text) => `${text}.`)
  return (first.kind === 'send' ? did : [causeText(first), ...did]).join(' ')
}

function causeText(event: TraceEvent): string {
  const { kind, node, peer, data } = event
  if (kind === 'deliver' && isMessage(data))
    return `${node} gets ${messageText(data)} from ${peer}.`
  // The timers have the names of transactions and calls.
  return kind === 'fire' ? `A timer of ${node} ends.` : commonTelling([event])
}

function sentText({ node, peer, data }: TraceEvent): string {
  return isMessage(data)
    ? `${node} sends ${peer} ${messageText(data)}`
    : `${node} sends a message to ${peer}`
}

function isMessage(data: unknown): data is Message {
  return typeof data === 'object' && data !== null && 'type' in data
}

const endTexts: Readonly<Record<BranchEnd, string>> = {
  committed: 'the answer that the commit is done',
  'rolled-back': 'the answer that nothing is left of the changes',
  open: 'the answer that the end is open',
  unknown: 'the answer that the end is unknown',
}

function messageText(message: Message): string {
  if (!isOfLab(message)) return 'a message about the decision log'
  switch (message.type) {
    case 'Transfer':
      return `a transfer of ${message.amount}`
    case 'Transferred':
      return message.isCommitted ? 'the news of the commit' : 'the news of the rollback'
    case 'Doubtful':
      return 'the news that the end is unknown'
    case 'Change':
      return `a change of account ${message.account} by ${message.amount} for ${shortName(message.branch)}`
    case 'Deposit':
      return `a deposit of ${message.amount} for account ${message.account}`
    case 'Changed':
      return 'the answer that the change is done'
    case 'Try':
      return `the try that changes account ${message.account} by ${message.amount} for ${shortName(message.branch)}`
    case 'Tried':
      return 'the answer that the try succeeded'
    case 'Move':
      return `the step that changes account ${message.account} by ${message.amount} for ${shortName(message.branch)}`
    case 'Moved':
      return 'the answer that the step is done'
    case 'MoveBack':
      return `the command 'undo' for ${shortName(message.branch)}`
    case 'MovedBack':
      return 'the answer that the step is undone'
    case 'Confirm':
      return `the command 'confirm' for ${shortName(message.branch)}`
    case 'Cancel':
      return `the command 'cancel' for ${shortName(message.branch)}`
    case 'Prepare':
      return `the question whether ${shortName(message.branch)} can commit`
    case 'Promised':
      return 'its promise'
    case 'CommitAlone':
    case 'Commit':
      return `the command 'commit' for ${shortName(message.branch)}`
    case 'Rollback':
      return `the command 'roll back' for ${shortName(message.branch)}`
    case 'Committed':
      return 'the answer that the commit is done'
    case 'EndOf':
      return `the question how ${shortName(message.branch)} ended`
    case 'Ended':
      return endTexts[message.end]
    case 'FindPrepared':
      return 'the question which promises are open'
    case 'Found':
      return `the names of ${message.branches.length} open promises`
    case 'Count':
      return 'the question what the bank holds'
    case 'Counted':
      return 'everything that the bank holds'
    case 'Refused':
      return `a refusal: ${message.text}`
    default:
      return unreachable(message)
  }
}
