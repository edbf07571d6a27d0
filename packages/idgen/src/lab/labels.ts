import type { Message } from '@lockstep/process'
import type { Glyph, Label } from '@lockstep/sim'
import { take } from '../redis/scripts.ts'
import type { EvalReply, IssuedBatch, LabMessage } from './messages.ts'
import { countedText, numberOfDay, rangeText } from './counter-numbers.ts'

type Glyphs = {
  readonly [Type in LabMessage['type']]: (m: Extract<LabMessage, { type: Type }>) => Glyph
}

function drawn(shape: Glyph['shape'], label: Label, workerId?: number): Glyph {
  return { shape, label, epoch: workerId === undefined ? undefined : workerId + 1 }
}

function quiet(label: Label, workerId?: number): Glyph {
  return { ...drawn('dot', label, workerId), isQuiet: true }
}

const glyphs: Glyphs = {
  Next: ({ count }) => drawn('chevron', count === 1 ? 'nextId' : `nextId ×${count}`),
  Ids: ({ given }) => drawn('chevron', idsLabel(given), given.workerId),
  NoIds: () => drawn('chevron', { say: 'error' }),
  Insert: ({ version }) => drawn('chevron', `INSERT v${version}`),
  InsertKeys: ({ version }) => drawn('square', `INSERT v${version}`),
  Inserted: () => drawn('chevron', 'OK'),
  Lend: () => drawn('triangle', { say: 'lease-request' }),
  Lent: ({ workerId }) => drawn('triangle', { say: 'worker', worker: workerId }, workerId),
  AllLent: () => drawn('triangle', { say: 'none-free' }),
  Release: ({ workerId }) => drawn('triangle', { say: 'release' }, workerId),
  Renew: ({ workerId }) => quiet({ say: 'renew' }, workerId),
  SaveMark: ({ workerId }) => quiet({ say: 'mark' }, workerId),
  Kept: ({ isOurs }) => quiet(isOurs ? 'OK' : { say: 'error' }),
  TakeSegment: ({ size }) => drawn('square', size === 1 ? 'nextval' : { say: 'segment-request' }),
  SegmentTaken: ({ first, end }) => drawn('square', rangeText(first, end)),
  Eval: ({ script, values }) =>
    drawn('square', script === take ? `INCRBY ${values[1]}` : `SET ${values[2]}`),
  Evaled: (m) => drawn('square', replyLabel(m)),
  BeginEra: () => drawn('dot', { say: 'read-bound' }),
  EraBegun: ({ bound }) => drawn('dot', { say: 'bound', bound: numberOfDay(bound) }),
  RaiseFloor: ({ bound }) => drawn('dot', { say: 'raise-bound', bound: numberOfDay(bound) }),
  FloorRaised: ({ isRaised }) => quiet(isRaised ? 'OK' : { say: 'error' }),
}

/** How a message is drawn. A worker id gives the colour. */
export function glyph(message: Message): Glyph {
  // The table is keyed by message type, so the cast is safe.
  const own = glyphs[message.type as LabMessage['type']] as ((m: Message) => Glyph) | undefined
  return own?.(message) ?? { shape: 'disc', epoch: undefined }
}

function idsLabel({ kind, ids }: IssuedBatch): Label {
  if (kind !== 'snowflake') return { say: 'id', id: countedText(ids) }
  return ids.length === 1 ? { say: 'id', id: ids } : { say: 'ids', count: ids.length }
}

function replyLabel({ answer: [status, last = ''] }: EvalReply): Label {
  if (status === 'taken') return last
  return status === 'adopted' ? 'OK' : { say: 'untrusted' }
}
