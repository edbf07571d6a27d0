import type { NodeId } from '@lockstep/process'
import type { Portrait } from '../lab/pictures.ts'
import type { BoardRow, LogRow, Summary, Views } from '../lab/views.ts'
import { sharedCopy } from './shared-copy.ts'

/** What a row changed in a participant's displayed state. */
export interface SummaryChange {
  readonly row: number
  readonly node: NodeId
  readonly summary: ShownSummary
  /** The log delta: the rows before `from` stay, and `rows` follow them. */
  readonly log?: { readonly from: number; readonly rows: readonly LogRow[] }
  /** Its rows of cells, if they changed. */
  readonly board?: readonly BoardRow[]
  /** Its drawable state, if it changed. */
  readonly portrait?: Portrait
}

/** A summary with its note written out. */
export interface ShownSummary extends Summary {
  readonly note: string
}

/** A participant's last reported state. */
interface ReportedState {
  readonly summary: ShownSummary | undefined
  readonly log: readonly LogRow[]
  readonly board: readonly BoardRow[]
  readonly portrait: Portrait
}

const unknown: ReportedState = { summary: undefined, log: [], board: [], portrait: {} }
/** The page shows the end of a log, so only its newest rows are compared and sent. */
const logRowsMax = 60

/** Detects changes in the participants' displayed state. */
export class SummaryTracker {
  readonly #views: Views<unknown, unknown>
  readonly #isSampled: boolean
  readonly #known = new Map<NodeId, ReportedState>()
  #changes: SummaryChange[] = []

  /** With `isSampled`, any number of steps lie between two views, and perhaps the loss of a disk. */
  constructor(
    views: Views<unknown, unknown>,
    { isSampled = false }: { readonly isSampled?: boolean } = {},
  ) {
    this.#views = views
    this.#isSampled = isSampled
  }

  /** Compares a participant's view after a row with the view before. */
  observe(node: NodeId, view: unknown, row: number): void {
    const views = this.#views
    const reported = views.summary(view)
    const before = this.#known.get(node) ?? unknown
    const note = reported.note ?? `${views.legend.epoch} ${reported.epoch}`
    const summary = sharedCopy(before.summary, { ...reported, note })
    const board = sharedCopy(before.board, views.board?.(view) ?? [])
    const portrait = sharedCopy(before.portrait, views.portrait?.(view, node) ?? {})
    const hasNewLog = (summary !== before.summary || this.#isSampled) && reported.log !== undefined
    const log = hasNewLog ? this.#logOf(view, this.#isSampled ? [] : before.log) : before.log
    const delta = this.#isSampled ? sampledLogChange : logChange
    const change = log === before.log ? undefined : delta(before.log, log)
    const isSame = summary === before.summary && board === before.board
    if (isSame && portrait === before.portrait && change === undefined) return
    this.#known.set(node, { summary, log, board, portrait })
    this.#changes.push({
      row,
      node,
      summary,
      ...(change === undefined ? {} : { log: change }),
      ...(board === before.board ? {} : { board }),
      ...(portrait === before.portrait ? {} : { portrait }),
    })
  }

  /** The changes since the last call, from a row on. */
  take(fromRow: number): readonly SummaryChange[] {
    const taken = this.#changes
    this.#changes = []
    return taken.filter(({ row }) => row >= fromRow)
  }

  /** The newest rows of a log. Describing a row is costly, so a log that has only grown describes only its new ones. */
  #logOf(view: unknown, before: readonly LogRow[]): readonly LogRow[] {
    const last = before.at(-1)
    const tail = this.#views.log?.(view, last?.index) ?? []
    if (last === undefined) return tail.slice(-logRowsMax)
    const at = tail.findLastIndex((row) => isSameEntry(row, last))
    if (at < 0) return this.#logOf(view, [])
    return at === tail.length - 1 ? before : [...before, ...tail.slice(at + 1)].slice(-logRowsMax)
  }
}

/**
 * The delta between two logs. Two logs with the same entry at an index are equal before it, so the search
 * begins at the end.
 */
function logChange(before: readonly LogRow[], after: readonly LogRow[]): SummaryChange['log'] {
  const equal = after.findLastIndex((row) => before.findLast((one) => isSameEntry(one, row)))
  const rows = after.slice(equal + 1)
  const from = (after[equal]?.index ?? 0) + 1
  const isShorter = (before.at(-1)?.index ?? 0) >= from
  return rows.length === 0 && !isShorter ? undefined : { from, rows }
}

/** The delta between two logs of which nothing is known. Equal entries at an index do not imply equal ones before it. */
function sampledLogChange(
  before: readonly LogRow[],
  after: readonly LogRow[],
): SummaryChange['log'] {
  const known = new Map(before.map((row) => [row.index, row]))
  const first = after.findIndex((row) => {
    const other = known.get(row.index)
    return other === undefined || !isSameEntry(other, row) || other.text !== row.text
  })
  if (first === 0) return { from: 1, rows: after }
  const equal = first < 0 ? after.length : first
  const from = (after[equal - 1]?.index ?? 0) + 1
  const isShorter = (before.at(-1)?.index ?? 0) >= from
  return first < 0 && !isShorter ? undefined : { from, rows: after.slice(equal) }
}

/** The newest rows of a log after a delta. */
export function withLogChange(
  log: readonly LogRow[],
  { from, rows }: NonNullable<SummaryChange['log']>,
): readonly LogRow[] {
  return [...log.filter(({ index }) => index < from), ...rows].slice(-logRowsMax)
}

function isSameEntry(one: LogRow, other: LogRow): boolean {
  return one.index === other.index && one.epoch === other.epoch
}
