import type { NodeId } from '@lockstep/process'
import type { Summary } from '@lockstep/sim'
import type { Run } from './run.ts'
import type { Span } from './spans.ts'
import type { NodeStatus } from './states.ts'

/** The role of a node for some time. */
export interface Role {
  readonly status: NodeStatus
  readonly shape: Summary['shape'] | undefined
  readonly epoch: number
}

/** The roles of a node while it is in the cluster. Equal neighbours are one span. */
export function roleSpans(run: Run, node: NodeId): readonly Span<Role>[] {
  const statuses = run.states.statuses.all.get(node)
  const summaries = run.summaries.all.get(node)
  const roleRows = summaries?.rows.filter((_, i) => {
    const [before, now] = [summaries.values[i - 1], summaries.values[i]]
    return before?.shape !== now?.shape || before?.epoch !== now?.epoch
  })
  const changes = [statuses?.rows ?? [], roleRows ?? [], run.nodeChangeRows]
  const rows = [...new Set(changes.flat())].sort((a, b) => a - b)
  const found: { from: number; to: number; value: Role }[] = []
  for (const row of rows) {
    const summary = summaries?.after(row)
    const value: Role = {
      status: statuses?.after(row) ?? 'down',
      shape: summary?.shape,
      epoch: summary?.epoch ?? 0,
    }
    const at = run.trace.at[row] ?? 0
    const last = found.at(-1)
    const isOpen = last?.to === Number.POSITIVE_INFINITY
    const isPresent = run.nodesAt(row).includes(node)
    if (isOpen && isPresent && isSame(last.value, value)) continue
    if (isOpen) last.to = at
    if (isPresent) found.push({ from: at, to: Number.POSITIVE_INFINITY, value })
  }
  return found
}

function isSame(a: Role, b: Role): boolean {
  if (a.status !== b.status) return false
  return a.status === 'down' || (a.shape === b.shape && a.epoch === b.epoch)
}
