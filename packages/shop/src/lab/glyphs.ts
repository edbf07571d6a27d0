import type { Fact, Message } from '@lockstep/process'
import type { Glyph } from '@lockstep/sim'
import { glyphOf, quietGlyph } from '@lockstep/sim/internal'
import type { Answer } from '../order.ts'

/** The fields that labels show. */
interface Fields {
  readonly buyer: number
  readonly count?: number
  readonly amount: number
  readonly balance: number
  readonly answer: Answer
  readonly fact?: Fact
}

const statement = ({ count, amount }: Fields): Glyph =>
  glyphOf('square', count === undefined ? { say: statements(amount), n: -amount } : `SET ${count}`)

function statements(amount: number): string {
  if (amount > 0) return 'ask-insert'
  return amount === -1 ? 'ask-decrement' : 'ask-debit'
}

const routine = (say: string) => (): Glyph => quietGlyph('dot', { say })
const done = (): Glyph => glyphOf('square', 'OK')
const decision = (label: string) => (): Glyph => glyphOf('diamond', label)

const glyphs = new Map<string, (fields: Fields) => Glyph>([
  ['Buy', ({ buyer }) => glyphOf('chevron', { say: 'buyer', buyer })],
  [
    'Answered',
    ({ answer }) =>
      glyphOf('chevron', { say: `short-${answer.is === 'refused' ? answer.reason : answer.is}` }),
  ],
  ['Connect', routine('ask-connect')],
  ['Connected', routine('short-connected')],
  ['FindPrepared', routine('ask-scan')],
  ['Found', routine('short-scanned')],
  ['Audit', routine('ask-audit')],
  ['Contents', routine('short-audited')],
  ['Workload', routine('short-audited')],
  ['Read', () => glyphOf('square', 'SELECT')],
  ['Statement', ({ balance }) => glyphOf('square', `${balance}`)],
  ['Change', statement],
  ['Try', statement],
  ['Move', statement],
  ['Changed', done],
  ['Tried', done],
  ['Moved', done],
  ['Prepare', () => glyphOf('triangle', 'PREPARE')],
  ['Promised', () => glyphOf('triangle', 'YES')],
  ['Commit', decision('COMMIT')],
  ['Rollback', decision('ROLLBACK')],
  ['Confirm', decision('CONFIRM')],
  ['Cancel', decision('CANCEL')],
  ['MoveBack', () => glyphOf('diamond', { say: 'ask-compensate' })],
  ['Ended', decision('ACK')],
  ['MovedBack', decision('ACK')],
  [
    'Refused',
    ({ fact }) =>
      glyphOf('disc', { say: fact?.say === 'stale-token' ? 'short-stale-token' : 'short-refusal' }),
  ],
])

/** How a message of a buyer or to a database is drawn. Connections, recovery scans and audits are routine. */
export function glyph(message: Message): Glyph {
  return glyphs.get(message.type)?.(message as Message & Fields) ?? quietGlyph('dot', message.type)
}
