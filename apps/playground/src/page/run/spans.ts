import type { NodeId } from '@lockstep/process'
import type { Run } from './run.ts'

/** A time in which something held. `to` is Infinity while it still holds. */
export interface Span<T> {
  readonly from: number
  readonly to: number
  readonly value: T
}

/** The spans between changes, in microseconds. */
export function spans<T>(
  run: Run,
  changes: { readonly rows: readonly number[]; readonly values: readonly T[] } | undefined,
): readonly Span<T>[] {
  if (changes === undefined) return []
  return changes.values.map((value, i) => {
    const next = changes.rows[i + 1]
    return {
      from: run.trace.at[changes.rows[i] ?? 0] ?? 0,
      to: next === undefined ? Number.POSITIVE_INFINITY : (run.trace.at[next] ?? 0),
      value,
    }
  })
}

/** The links that one fault hit, until the last of them works again. */
export interface LinkSpan extends Span<readonly (readonly [from: NodeId, to: NodeId])[]> {
  readonly row: number
  readonly fault: 'cut' | 'held' | 'slow' | 'lose'
  /** 0, or higher where spans of a lower level overlap it. */
  readonly level: number
}

/** The spans of some kinds of link faults. */
export function linkSpans(run: Run, faults: readonly LinkSpan['fault'][]): readonly LinkSpan[] {
  const ends: number[] = []
  return faults
    .flatMap((fault) => [...linkGroups(run, fault)])
    .sort((a, b) => a.row - b.row)
    .map(({ row, fault, links, to }) => {
      const from = run.trace.at[row] ?? 0
      const free = ends.findIndex((end) => end <= from)
      const level = free < 0 ? ends.length : free
      ends[level] = to
      return { row, fault, from, to, value: links, level }
    })
}

interface LinkGroup {
  readonly fault: LinkSpan['fault']
  readonly links: [NodeId, NodeId][]
  row: number
  to: number
}

function linkGroups(run: Run, fault: LinkSpan['fault']): Iterable<LinkGroup> {
  // In a live run each row is a step, and the rows of one fault share their time.
  const starts = run.header.world === 'live' ? run.trace.at : run.trace.step
  const byStart = new Map<number, LinkGroup>()
  for (const [key, changes] of run.states.links.all) {
    const [from = '', to = ''] = key.split('>')
    changes.values.forEach((link, i) => {
      if (!link[fault] || changes.values[i - 1]?.[fault]) return
      const row = changes.rows[i] ?? 0
      const healed = changes.values.findIndex((later, j) => j > i && !later[fault])
      const until =
        healed < 0 ? Number.POSITIVE_INFINITY : (run.trace.at[changes.rows[healed] ?? 0] ?? 0)
      const start = starts[row] ?? row
      const group = byStart.get(start) ?? { row, fault, links: [], to: 0 }
      byStart.set(start, group)
      group.links.push([from, to])
      group.row = Math.min(group.row, row)
      group.to = Math.max(group.to, until)
    })
  }
  return byStart.values()
}
