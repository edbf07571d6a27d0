import type { Message } from '@lockstep/process'
import type { Glyph, Label } from '@lockstep/sim'
import { wordsOf } from '../redis/scripts.ts'
import { ensembleGlyph } from './ensemble/labels.ts'
import type { Eval, EvalReply, LabMessage } from './messages.ts'
import { tokenNumber } from './short-token.ts'
import { textbookGlyph } from './textbook/views.ts'

type Glyphs = {
  readonly [Type in LabMessage['type']]: (m: Extract<LabMessage, { type: Type }>) => Glyph
}

function drawn(shape: Glyph['shape'], label: Label): Glyph {
  return { shape, label, epoch: undefined }
}

function quiet(shape: Glyph['shape'], label: Label): Glyph {
  return { ...drawn(shape, label), isQuiet: true }
}

const glyphs: Glyphs = {
  Book: () => drawn('chevron', { say: 'book' }),
  Booked: ({ seat }) => drawn('chevron', { say: 'seat', seat }),
  NotBooked: () => drawn('chevron', { say: 'refused' }),
  InDoubt: () => drawn('chevron', { say: 'in-doubt' }),
  Eval: scriptGlyph,
  Evaled: replyGlyph,
  Subscribe: () => quiet('triangle', 'SUBSCRIBE'),
  Subscribed: () => quiet('triangle', 'OK'),
  Published: ({ text }) => {
    const [, token] = text.split(' ')
    if (token === undefined) return drawn('disc', { say: 'your-turn' })
    return drawn('disc', { say: 'handed-over', token: tokenNumber(Number(token)) })
  },
  Wait: () => drawn('triangle', 'WAIT'),
  Waited: () => drawn('triangle', { say: 'replicated' }),
  Copy: () => drawn('diamond', { say: 'replicate' }),
  Copied: () => drawn('diamond', 'ACK'),
  Read: () => drawn('square', { say: 'read' }),
  Write: ({ sold }) => drawn('square', { say: 'write', sold }),
  Sold: ({ sold }) => drawn('square', { say: 'count', sold }),
  Written: () => drawn('square', 'OK'),
  TokenRefused: () => drawn('square', { say: 'stale-token' }),
}

/** How a message is drawn. It takes the colour of its application. */
export function glyph(message: Message): Glyph {
  // The table is keyed by message type, so the cast is safe.
  const own = glyphs[message.type as LabMessage['type']] as ((m: Message) => Glyph) | undefined
  return own?.(message) ?? textbookGlyph(message) ?? ensembleGlyph(message)
}

function scriptGlyph({ script, values: [, ttl = ''] }: Eval): Glyph {
  if (script === 'ask') return drawn('triangle', { say: 'acquire', ttl })
  if (script === 'extend') return drawn('triangle', { say: 'renew' })
  return script === 'leave'
    ? drawn('triangle', { say: 'release' })
    : quiet('triangle', { say: 'return-vote' })
}

function replyGlyph({ answer }: EvalReply): Glyph {
  const [status] = wordsOf(answer)
  if (status === 'granted') return drawn('triangle', 'OK')
  return status === 'taken'
    ? drawn('triangle', { say: 'taken' })
    : quiet('triangle', status === '1' ? 'OK' : { say: 'refused' })
}
