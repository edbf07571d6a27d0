import type { NodeId } from '@lockstep/process'
import type { LogRow, Views } from '@lockstep/sim'
import type { SummaryChange } from './protocol.ts'

/** A participant's last reported state. All but the log are JSON strings, for comparison. */
interface ReportedState {
  readonly summary: string
  readonly log: readonly LogRow[]
  readonly board: string
  readonly portrait: string
}

const unknown: ReportedState = { summary: '', log: [], board: '[]', portrait: '{}' }
/** The page shows the end of a log, so only its newest rows are compared and sent. */
const logRowsMax = 60

/** Detects changes in the participants' displayed state. */
export class SummaryTracker {
  readonly #views: Views<unknown, unknown>
  readonly #known = new Map<NodeId, ReportedState>()
  #changes: SummaryChange[] = []

  constructor(views: Views<unknown, unknown>) {
    this.#views = views
  }

  /** Compares a participant's view after a row with the view before. */
  observe(node: NodeId, view: unknown, row: number): void {
    const views = this.#views
    const reported = views.summary(view)
    const summary = {
      ...reported,
      note: reported.note ?? `${views.legend.epoch} ${reported.epoch}`,
    }
    const board = views.board?.(view) ?? []
    const portrait = views.portrait?.(view, node) ?? {}
    const before = this.#known.get(node) ?? unknown
    const now = {
      summary: JSON.stringify(summary),
      board: JSON.stringify(board),
      portrait: JSON.stringify(portrait),
    }
    const isNew = (part: keyof typeof now): boolean => before[part] !== now[part]
    if (!isNew('summary') && !isNew('board') && !isNew('portrait')) return
    const hasNewLog = isNew('summary') && reported.log !== undefined
    const log = hasNewLog ? (views.log?.(view).slice(-logRowsMax) ?? []) : before.log
    this.#known.set(node, { ...now, log })
    const change = logChange(before.log, log)
    this.#changes.push({
      row,
      node,
      summary,
      ...(change === undefined ? {} : { log: change }),
      ...(isNew('board') ? { board } : {}),
      ...(isNew('portrait') ? { portrait } : {}),
    })
  }

  /** The changes since the last call, from a row on. */
  take(fromRow: number): readonly SummaryChange[] {
    const taken = this.#changes
    this.#changes = []
    return taken.filter(({ row }) => row >= fromRow)
  }
}

/**
 * The delta between two logs. Two logs with the same entry at an index are equal before it, so the search
 * begins at the end.
 */
function logChange(before: readonly LogRow[], after: readonly LogRow[]): SummaryChange['log'] {
  const epochs = new Map(before.map(({ index, epoch }) => [index, epoch]))
  const equal = after.findLastIndex(({ index, epoch }) => epochs.get(index) === epoch)
  const rows = after.slice(equal + 1)
  const from = (after[equal]?.index ?? 0) + 1
  const isShorter = (before.at(-1)?.index ?? 0) >= from
  return rows.length === 0 && !isShorter ? undefined : { from, rows }
}
