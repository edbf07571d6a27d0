import type { Message, TraceEvent } from '@lockstep/process'
import { type BoardRow, commonSentence, type Glyph, type Legend, type Summary } from '@lockstep/sim'
import { wordsOf } from '../redis/scripts.ts'
import type { BoxOfficeView } from './box-office.ts'
import type { MemberView } from './ensemble/members.ts'
import { callText, ensembleText } from './ensemble/message-texts.ts'
import type { Evaled, LabMessage } from './messages.ts'
import type { RedisView } from './redis/redis-server.ts'
import type { ShownLock } from './redis/shown-locks.ts'
import type { SeatView } from './seat-database.ts'
import { tokenNumber } from './tokens.ts'

/** What the processes of this lab tell people of themselves. */
type View = BoxOfficeView | RedisView | MemberView | SeatView

/** What the pictures of this lab mean. */
export const legend: Legend = {
  epoch: 'token',
  shapes: {
    circle: 'box office that believes to have a lock, whose token gives the colour',
    'small-circle': 'box office without a lock',
    drum: 'server of the locks, or the database',
  },
  glyphs: {
    chevron: 'request or answer of a client',
    triangle: 'question about a lock, or its answer',
    dot: 'message between the servers of ZooKeeper or Raft',
    disc: 'call to the next one in the queue',
    diamond: 'copy of the locks for a replica, or its answer',
    square: 'question to the database, or its answer',
  },
}

/** How a message is drawn. */
export function glyph(message: Message): Glyph {
  const m = message as LabMessage
  switch (m.type) {
    case 'Book':
    case 'NotBooked':
    case 'InDoubt':
      return { shape: 'chevron', epoch: undefined }
    case 'Booked':
      return { shape: 'chevron', epoch: tokenNumber(m.token) }
    case 'Eval':
    case 'Subscribe':
    case 'Subscribed':
    case 'Wait':
    case 'Waited':
      return { shape: 'triangle', epoch: undefined }
    case 'Evaled':
      return { shape: 'triangle', epoch: grantedToken(m) }
    case 'Copy':
    case 'Copied':
      return { shape: 'diamond', epoch: undefined }
    case 'Published':
      return { shape: 'disc', epoch: undefined }
    case 'Read':
    case 'Write':
      return { shape: 'square', epoch: tokenNumber(m.token) }
    case 'Sold':
    case 'Written':
    case 'TokenRefused':
      return { shape: 'square', epoch: undefined }
    default: {
      const text = ensembleText(message)
      if (text === undefined) return { shape: 'dot', epoch: undefined }
      return { shape: text === callText ? 'disc' : 'triangle', epoch: undefined }
    }
  }
}

/** The token that an answer of Redis brings, if it grants a lock. */
export function grantedToken({ answer }: Evaled): number | undefined {
  const [said, token] = wordsOf(answer)
  return said === 'granted' ? tokenNumber(Number(token)) : undefined
}

/** What the stage shows: the token of its lock is the colour of a box office. */
export function summary(view: unknown): Summary {
  const one = view as View
  switch (one.is) {
    case 'office': {
      const [lock] = one.locks
      if (lock !== undefined) {
        const token = tokenNumber(lock.token)
        return { shape: 'circle', role: 'selling', epoch: token, note: `token ${token}` }
      }
      const role = one.waiting > 0 ? 'waiting' : 'idle'
      return { shape: 'small-circle', role, epoch: 0, note: '' }
    }
    case 'member':
      return { shape: 'drum', role: one.of, epoch: 0, note: one.isLeader ? 'leader' : '' }
    case 'redis': {
      const held = one.locks.filter(({ holders }) => holders.length > 0).length
      return { shape: 'drum', role: 'Redis', epoch: 0, note: `${held} locked` }
    }
    case 'database': {
      const sold = one.rows.reduce((sum, row) => sum + row.sold, 0)
      return { shape: 'drum', role: 'database', epoch: 0, note: `${sold} sold` }
    }
    default:
      return { shape: 'small-circle', role: '', epoch: 0 }
  }
}

/** What stands below the stage: seats, locks with their queues, and the tokens that the database knows. */
export function board(view: unknown): readonly BoardRow[] {
  const one = view as View
  switch (one.is) {
    case 'office':
      return one.sold.map(({ show, seat, token }) => ({
        title: `${show} ${seat}`,
        key: `${show} ${seat}`,
        cells: [tokenCell('', token, 'the token with which this seat was sold')],
      }))
    case 'redis':
    case 'member':
      return one.locks.map(lockRow)
    case 'database':
      return one.rows.map(({ show, sold, highest }) => ({
        title: show,
        cells: [
          { text: `${sold}`, label: 'the number of seats that are sold', epoch: 0 },
          tokenCell('≥ ', highest, 'the highest token so far; lower ones are refused'),
        ],
      }))
    default:
      return []
  }
}

function lockRow({ resource, holders, token, waiting }: ShownLock): BoardRow {
  const free = { text: '–', label: 'nobody has this lock', epoch: 0 }
  const having = holders.map((node) => ({
    text: node,
    label: 'has the lock',
    epoch: tokenNumber(token),
  }))
  const queue = waiting.map((node) => ({ text: node, label: 'waits for the lock', epoch: 0 }))
  return { title: resource, cells: [...(having.length > 0 ? having : [free]), ...queue] }
}

/** Texts of cells are the same in every language. */
function tokenCell(sign: '' | '≥ ', token: number, label: string): BoardRow['cells'][number] {
  const number = tokenNumber(token)
  return { text: `${sign}${number}`, label, epoch: number }
}

/** What happened, as a sentence; `undefined` for what is not worth one. */
export function sentence(event: TraceEvent): string | undefined {
  const { kind, node, name, data } = event
  if (kind !== 'mark') return commonSentence(event)
  const {
    show = '',
    token = 0,
    highest = 0,
  } = (data ?? {}) as { readonly show?: string; readonly token?: number; readonly highest?: number }
  const number = tokenNumber(token)
  const texts: Readonly<Record<string, string>> = {
    'waits for the lock': `waits for the lock of the ${show}`,
    'was woken': 'hears that the watched entry is gone',
    'has the lock': `has the lock of the ${show}, with token ${number}`,
    'extended the lock': `has extended the lock of the ${show}`,
    'lost the lock': `lost the lock of the ${show} with token ${number}`,
    'refused an old token': `refused token ${number} for the ${show}, because it knows token ${tokenNumber(highest)}`,
    // The labs of ZAB and Raft tell all other marks of their servers.
    'became leader': 'now leads the servers',
  }
  return texts[name] === undefined ? undefined : `${node} ${texts[name]}`
}
