import type { NodeId } from '@lockstep/process'
import type { LogRow } from '@lockstep/sim'
import { countUpTo } from '../../run/changes.ts'
import type { PictureInput } from '../picture-input.ts'

/** Deleted entries stay in view for this many changes of their log. */
const changesMax = 24

/** The entries that a node lost in its latest truncation or crash. A snapshot deletes nothing. */
export function deletedOf({ run, moment }: PictureInput, id: NodeId): readonly LogRow[] {
  const { rows = [], values = [] } = run.logs.all.get(id) ?? {}
  const newest = countUpTo(rows, moment.row) - 1
  for (let i = newest; i > Math.max(0, newest - changesMax); i--) {
    const [before = [], after = []] = [values[i - 1], values[i]]
    const { compacted = 0 } = run.summaries.after(id, rows[i] ?? 0)?.log ?? {}
    const oldest = Math.max(compacted + 1, after[0]?.index ?? 0)
    const isGone = (entry: LogRow): boolean => entry.index >= oldest && !hasEntry(after, entry)
    const last = before.at(-1)
    if (last === undefined || !isGone(last)) continue
    // An entry lost in a crash may have been replicated again.
    return before.filter((entry) => isGone(entry) && !hasEntry(values[newest] ?? [], entry))
  }
  return []
}

function hasEntry(log: readonly LogRow[], { index, epoch, label }: LogRow): boolean {
  const other = log[index - (log[0]?.index ?? 0)]
  return other?.epoch === epoch && other.label === label
}
