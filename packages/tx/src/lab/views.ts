import type { Message, TraceEvent } from '@lockstep/process'
import type { RaftView } from '@lockstep/raft'
import type { BoardRow, Glyph, Legend, Summary } from '@lockstep/sim'
import { commonSentence } from '@lockstep/sim'
import type { BankView } from './bank.ts'
import type { FencedBankView } from './fenced-bank.ts'
import type { FourBooksView } from './four-books.ts'
import type { LabMessage } from './messages.ts'
import { colourOf, shortName } from './transaction-text.ts'
import type { SagaNodeView } from './saga-node.ts'
import type { TxNodeView } from './tx-node.ts'

/** What the processes of this lab tell people of themselves. */
type View =
  | TxNodeView
  | SagaNodeView
  | BankView
  | FencedBankView
  | FourBooksView
  | (RaftView & { readonly is?: undefined })

/** What the pictures of this lab mean. */
export const legend: Legend = {
  epoch: 'transaction',
  shapes: {
    circle: 'program that runs transactions, with a log of its decisions',
    square: 'node of Raft, with a copy of the shared decision log',
    drum: 'bank, with accounts that a transaction can lock or reserve',
  },
  glyphs: {
    chevron: 'transfer that a client asks for, or its end',
    square: 'change or try on an account, or its answer',
    triangle: 'request for a promise, or the promise',
    diamond: 'decision, or its answer',
    dot: 'search for what was left behind, an audit, or a message of Raft',
    disc: 'refusal',
  },
}

const shapes: Readonly<Record<LabMessage['type'], Glyph['shape']>> = {
  Transfer: 'chevron',
  Transferred: 'chevron',
  Doubtful: 'chevron',
  Change: 'square',
  Changed: 'square',
  Try: 'square',
  Tried: 'square',
  Move: 'square',
  Moved: 'square',
  MoveBack: 'diamond',
  MovedBack: 'diamond',
  Confirm: 'diamond',
  Cancel: 'diamond',
  Prepare: 'triangle',
  Promised: 'triangle',
  Deposit: 'square',
  CommitAlone: 'diamond',
  Committed: 'diamond',
  Commit: 'diamond',
  Rollback: 'diamond',
  EndOf: 'dot',
  Ended: 'diamond',
  FindPrepared: 'dot',
  Found: 'dot',
  Count: 'dot',
  Counted: 'dot',
  Refused: 'disc',
}

/** All other messages are those of Raft. */
export function isOfLab(message: Message): message is LabMessage {
  return Object.hasOwn(shapes, message.type)
}

/** How a message is drawn. The transaction gives the colour. */
export function glyph(message: Message): Glyph {
  if (!isOfLab(message)) return { shape: 'dot', epoch: undefined }
  const epoch = 'branch' in message ? colourOf(message.branch) : undefined
  return { shape: shapes[message.type], epoch }
}

/** What the stage shows of a participant. */
export function summary(view: unknown): Summary {
  const one = view as View
  if (one.is === undefined)
    return {
      shape: 'square',
      role: 'decision log',
      epoch: 0,
      note: one.role === 'leader' ? 'leader' : 'replica',
    }
  if (one.is === 'four books') {
    const locked = one.books.filter(({ hold }) => hold === 'row lock' || hold === 'global lock')
    return { shape: 'drum', role: 'bank', epoch: 0, note: `${locked.length} locked` }
  }
  if (one.is === 'bank') {
    const locked = one.accounts.filter(({ lockedBy }) => lockedBy !== null)
    const first = one.promised[0] ?? locked[0]?.lockedBy
    const epoch = first === undefined || first === null ? 0 : colourOf(first)
    return { shape: 'drum', role: 'bank', epoch, note: `${locked.length} locked` }
  }
  if (one.is === 'fenced bank') {
    const [first] = one.tried
    const reserved = one.accounts.reduce((sum, account) => sum + account.reserved, 0)
    const epoch = first === undefined ? 0 : colourOf(first)
    return { shape: 'drum', role: 'bank', epoch, note: `${reserved} reserved` }
  }
  if (one.is === 'saga node') {
    const [current] = [...one.undoing, ...one.running]
    const epoch = current === undefined ? 0 : colourOf(current)
    return { shape: 'circle', role: 'program', epoch, note: `${one.done} done` }
  }
  if (one.isStandby) return { shape: 'circle', role: 'program', epoch: 0, note: 'stands by' }
  const { active, unfinished, committed } = one
  const [current] = [...active, ...unfinished]
  const epoch = current === undefined ? 0 : colourOf(current)
  return { shape: 'circle', role: 'program', epoch, note: `${committed} committed` }
}

/** The accounts of a bank, and the transactions of a program that have not ended. */
export function board(view: unknown): readonly BoardRow[] {
  const one = view as View
  if (one.is === undefined) return []
  if (one.is === 'four books') return booksBoard(one)
  if (one.is === 'bank') {
    const cells = one.accounts.map(({ balance, lockedBy }, index) => ({
      text: `${balance}`,
      label: `account ${index + 1}${lockedBy === null ? '' : `, locked by ${shortName(lockedBy)}`}`,
      epoch: lockedBy === null ? 0 : colourOf(lockedBy),
    }))
    return [{ title: 'accounts', cells }]
  }
  if (one.is === 'fenced bank') return fencedBoard(one)
  const cells =
    one.is === 'saga node'
      ? [...cellsOf(one.undoing, 'being undone'), ...cellsOf(one.running, 'running')]
      : [
          ...cellsOf(one.unfinished, 'committed, but a bank has not answered'),
          ...cellsOf(
            one.active.filter((name) => !one.unfinished.includes(name)),
            'running',
          ),
        ]
  return cells.length === 0 ? [] : [{ title: 'transactions', cells }]
}

function cellsOf(names: readonly string[], label: string): BoardRow['cells'] {
  return names.slice(0, 6).map((name) => ({ text: shortName(name), label, epoch: colourOf(name) }))
}

/** What each mode can hold back. */
const holdRows = [
  ['XA: row lock', 'xa', 'row lock'],
  ['AT: row lock', 'at', 'row lock'],
  ['AT: global lock', 'at', 'global lock'],
  ['TCC: reservation', 'tcc', 'reservation'],
  ['Saga: no lock', 'saga', 'row lock'],
] as const

/** The money in the first account of each mode, and how long the mode has held it back. */
function booksBoard({ books }: FourBooksView): readonly BoardRow[] {
  return holdRows.flatMap(([title, mode, hold]) => {
    const book = books.find((one) => one.mode === mode)
    if (book === undefined) return []
    const time =
      book.hold === hold
        ? { text: '…', label: 'held now', epoch: 1 + books.indexOf(book) }
        : { text: `${Math.round(book.heldMs[hold])} ms`, label: 'held so far', epoch: 0 }
    return [{ title, cells: [{ text: `${book.balance}`, label: 'account 1', epoch: 0 }, time] }]
  })
}

function fencedBoard({ accounts, tried }: FencedBankView): readonly BoardRow[] {
  const cells = accounts.map(({ balance, reserved, reservedFor }, index) => ({
    text: reserved === 0 ? `${balance}` : `${balance - reserved}+${reserved}`,
    label: `account ${index + 1}${reserved === 0 ? '' : `, ${reserved} reserved`}`,
    epoch: reservedFor === null ? 0 : colourOf(reservedFor),
  }))
  const waiting = tried.slice(0, 6).map((branch) => ({
    text: shortName(branch),
    label: 'tried, and waits for the decision',
    epoch: colourOf(branch),
  }))
  const rows = [{ title: 'accounts', cells }]
  return waiting.length === 0 ? rows : [...rows, { title: 'tried', cells: waiting }]
}

/** What a mark says of a part of a transaction. */
interface Marked {
  readonly branch?: string
  readonly transaction?: string
  readonly bank?: string
}

const marked: Readonly<Record<string, (node: string, data: Marked) => string>> = {
  promised: (node, { branch = '' }) => `${node} promises to commit ${shortName(branch)}`,
  committed: (node, { branch = '' }) => `${node} commits ${shortName(branch)}`,
  'rolled back': (node, { branch = '' }) => `${node} rolls back ${shortName(branch)}`,
  'gave up': (node, { branch = '' }) =>
    `${node} hears nothing of ${shortName(branch)} any more, and rolls it back`,
  tried: (node, { branch = '' }) => `${node} has tried ${shortName(branch)}`,
  confirmed: (node, { branch = '' }) => `${node} confirms ${shortName(branch)}`,
  cancelled: (node, { branch = '' }) => `${node} cancels ${shortName(branch)}`,
  'cancelled nothing': (node, { branch = '' }) =>
    `${node} cancels ${shortName(branch)}, which has never come`,
  'refused a late try': (node, { branch = '' }) =>
    `${node} refuses a late request of ${shortName(branch)}, because the cancel was faster`,
  moved: (node, { branch = '' }) => `${node} does its step of ${shortName(branch)}`,
  'moved back': (node, { branch = '' }) => `${node} undoes its step of ${shortName(branch)}`,
  'decided to undo': (node, { transaction = '' }) =>
    `${node} decides to undo ${shortName(transaction)}`,
  'done after a crash': (node, { transaction = '' }) =>
    `${node} completes ${shortName(transaction)}, which a crash had interrupted`,
  'undone after a crash': (node, { transaction = '' }) =>
    `${node} has undone ${shortName(transaction)}, which a crash had interrupted`,
  'committed for now': (node, { branch = '' }) =>
    `${node} commits ${shortName(branch)} for now, and can still undo it`,
  undone: (node, { branch = '' }) => `${node} undoes ${shortName(branch)}`,
  'found a dirty write': (node, { branch = '' }) =>
    `${node} cannot undo ${shortName(branch)}, because somebody else has changed the account`,
  deposited: (node) => `${node} takes a deposit`,
  'took the lease': (node) => `${node} takes the lease, and is the coordinator now`,
  'became leader': (node) => `${node} leads the decision log now`,
  decided: (node, { transaction = '' }) => `${node} decides to commit ${shortName(transaction)}`,
  'committed a part after a failure': (node, { transaction = '', bank }) =>
    `${node} makes sure that ${bank} commits ${shortName(transaction)}`,
  'rolled back a part after a failure': (node, { transaction = '', bank }) =>
    `${node} finds ${shortName(transaction)} without a decision in ${bank}, and rolls it back`,
  'found damage': (node, { transaction = '', bank }) =>
    `${node} finds that ${bank} broke its promise for ${shortName(transaction)}`,
}

/** Every mark of the lab's processes. */
export const marks: readonly string[] = Object.keys(marked)

/** No run finds damage while all rules hold. Experiments have the others. */
export const rareMarks: readonly string[] = [
  'found damage',
  'refused a late try',
  'found a dirty write',
]

/** What happened, as a sentence; `undefined` for what is not worth one. */
export function sentence(event: TraceEvent): string | undefined {
  const { kind, node, name, data } = event
  if (kind !== 'mark') return commonSentence(event)
  return marked[name]?.(String(node), data as Marked)
}
