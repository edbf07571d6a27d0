import type { Message } from '@lockstep/process'
import type { Glyph, Label } from '@lockstep/sim'
import type { AppendEntries, ClientMessage, ClientResult, RaftMessage } from '../core/messages.ts'
import type { StoreValue } from '../store/operation.ts'
import { isRequest, requestLabel } from './labels.ts'

/** Draws a message, with the name that the paper gives it. */
export function glyph(message: Message): Glyph {
  if (isRequest(message))
    return { shape: 'chevron', epoch: undefined, label: requestLabel(message) }
  const m = message as Exclude<RaftMessage, ClientMessage>
  const epoch = 'term' in m ? m.term : undefined
  switch (m.type) {
    case 'TimeoutNow':
    case 'RequestVote':
      return { shape: 'triangle', epoch, label: m.type }
    case 'RequestPreVote':
      return { shape: 'triangle', epoch, label: 'PreVote' }
    case 'PreVote':
      return {
        shape: 'triangle',
        epoch,
        label: { say: m.granted ? 'pre-vote-granted' : 'pre-vote-denied' },
      }
    case 'Vote':
      return {
        shape: 'triangle',
        epoch,
        label: { say: m.granted ? 'vote-granted' : 'vote-denied' },
      }
    case 'AppendEntries':
      return appendGlyph(m)
    case 'AppendResult':
      return {
        shape: 'square',
        epoch,
        label: m.success ? `ACK ${m.match}` : { say: 'append-rejected' },
      }
    case 'InstallSnapshot':
      return { shape: 'diamond', epoch, label: m.type }
    case 'SnapshotResult':
      return { shape: 'diamond', epoch, label: 'ACK' }
    case 'ConfirmLeader':
      return { shape: 'dot', epoch, label: { say: 'confirm-leader' } }
    case 'LeaderConfirmed':
      return {
        shape: 'dot',
        epoch,
        label: { say: m.round === 0 ? 'not-leader' : 'leader-confirmed' },
      }
    case 'ReadIndex':
      return { shape: 'dot', epoch, label: m.type }
    case 'ReadIndexResult':
      return { shape: 'dot', epoch, label: `ReadIndex ${m.index}` }
    case 'RequestVersion':
    case 'Version':
      return { shape: 'dot', epoch, label: { say: 'version' }, isQuiet: true }
    case 'ClientReply':
      return { shape: 'chevron', epoch, label: replyLabel(m.result) }
    default:
      return { shape: 'disc', epoch: undefined }
  }
}

/** An append without entries is a heartbeat. */
function appendGlyph({ term: epoch, entries, prevIndex, prevTerm }: AppendEntries): Glyph {
  if (entries.length === 0)
    return { shape: 'dot', epoch, label: { say: 'heartbeat' }, isQuiet: true }
  const last = prevIndex + entries.length
  const indexes = entries.length === 1 ? last : `${prevIndex + 1}–${last}`
  return {
    shape: 'square',
    epoch,
    label:
      prevIndex === 0
        ? `AppendEntries ${indexes}`
        : { say: 'append-after', indexes, prevIndex, prevTerm },
  }
}

function replyLabel(result: ClientResult): Label {
  if (result.type === 'not-leader') return { say: 'not-leader' }
  const value = result.type === 'applied' ? (result.value as StoreValue | undefined) : undefined
  if (value?.type === 'value' && value.value !== null) return `= ${value.value}`
  return value?.type === 'done' ? 'OK' : { say: 'reply' }
}
