import type { Message } from '@lockstep/process'
import type { Glyph, GlyphShape, Label } from '@lockstep/sim'
import type { BranchEnd } from '../../core/resource.ts'
import type { LabMessage, ServiceMessage } from '../messages.ts'
import { textbookGlyph } from './textbook.ts'
import { signed } from '../transaction-text.ts'
import { colours } from '../views.ts'

const { first, second } = colours

function drawn(shape: GlyphShape, label: Label, epoch?: number): Glyph {
  return { shape, label, epoch }
}

const ends: Readonly<Record<BranchEnd, Label>> = {
  committed: 'ACK',
  'rolled-back': { say: 'is-rolled-back' },
  open: { say: 'is-open' },
  unknown: { say: 'is-unknown' },
}

/** How a message is drawn. */
export function glyph(any: Message): Glyph {
  const message = any as LabMessage
  const { type } = message
  const isOfService =
    type === 'Call' || type === 'Answered' || type === 'Order' || type === 'Obeyed'
  return isOfService ? serviceGlyph(message) : (textbookGlyph(any) ?? bankGlyph(message))
}

function serviceGlyph(message: ServiceMessage): Glyph {
  if (message.type === 'Call') return drawn('square', { say: 'ask-service' }, first)
  if (message.type === 'Answered') {
    if (message.refusal !== null) return drawn('disc', { say: 'refusal' })
    return drawn('triangle', message.parts > 0 ? 'YES' : 'OK', first)
  }
  const isRequest = message.type === 'Order'
  if (message.kind === 'list')
    return { ...drawn('dot', { say: isRequest ? 'recovery-scan' : 'scan-result' }), isQuiet: true }
  const decision = message.kind === 'commit' ? 'COMMIT' : 'ROLLBACK'
  return drawn('diamond', isRequest ? decision : 'ACK', second)
}

function bankGlyph(message: Exclude<LabMessage, ServiceMessage>): Glyph {
  switch (message.type) {
    case 'Transfer':
      return drawn('chevron', { say: 'ask-transfer' })
    case 'Transferred':
      return drawn('chevron', { say: message.isCommitted ? 'is-committed' : 'is-rolled-back' })
    case 'Doubtful':
      return drawn('chevron', { say: 'is-unknown' })
    case 'Deposit':
      return drawn('square', { say: 'ask-deposit' })
    case 'Change':
      return drawn('square', 'UPDATE')
    case 'Changed':
      return drawn('square', 'OK')
    case 'Prepare':
      return drawn('triangle', 'PREPARE', first)
    case 'Promised':
      return drawn('triangle', 'YES', first)
    case 'Try':
      return drawn('square', 'TRY', first)
    case 'Move':
      return drawn('square', { say: 'step', amount: signed(message.amount) }, first)
    case 'Tried':
    case 'Moved':
      return drawn('square', 'OK', first)
    case 'Commit':
    case 'Rollback':
    case 'Confirm':
    case 'Cancel':
      return drawn('diamond', message.type.toUpperCase(), second)
    case 'CommitAlone':
      return drawn('diamond', 'COMMIT ONE PHASE', second)
    case 'MoveBack':
      return drawn('diamond', { say: 'compensate' }, second)
    case 'Committed':
    case 'MovedBack':
      return drawn('diamond', 'ACK', second)
    case 'Ended':
      return drawn('diamond', ends[message.end], second)
    case 'Refused':
      return drawn('disc', {
        say: message.fact?.say === 'why-locked' ? 'lock-conflict' : 'refusal',
      })
    case 'EndOf':
      return drawn('dot', { say: 'ask-status' })
    case 'FindPrepared':
      return { ...drawn('dot', { say: 'recovery-scan' }), isQuiet: true }
    case 'Found':
      return {
        ...drawn('dot', { say: 'open-branches', count: message.branches.length }),
        isQuiet: true,
      }
    case 'Statement':
      return drawn('dot', `${message.balance}`)
    case 'Read':
    case 'Count':
      return drawn('dot', 'SELECT')
    case 'Counted':
      return drawn('dot', { say: 'total', money: message.money })
    default:
      return { ...drawn('dot', { say: 'log-message' }), isQuiet: true }
  }
}
