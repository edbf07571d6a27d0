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

/** Links that were cut or held in one step, until the last of them works again. */
export interface CutSpan extends Span<readonly (readonly [from: NodeId, to: NodeId])[]> {
  readonly row: number
  readonly fault: 'cut' | 'held'
  /** 0, or higher where spans of a lower level overlap it. */
  readonly level: number
}

/** The spans of cut and of held links. All links that one fault hit share a span. */
export function cutSpans(run: Run): readonly CutSpan[] {
  const ends: number[] = []
  return [...linkGroups(run, 'cut'), ...linkGroups(run, 'held')]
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
  readonly fault: CutSpan['fault']
  readonly links: [NodeId, NodeId][]
  row: number
  to: number
}

function linkGroups(run: Run, fault: CutSpan['fault']): Iterable<LinkGroup> {
  const byStep = new Map<number, LinkGroup>()
  for (const [key, changes] of run.states.links.all) {
    const [from = '', to = ''] = key.split('>')
    changes.values.forEach((link, i) => {
      if (!link[fault] || changes.values[i - 1]?.[fault] === true) return
      const row = changes.rows[i] ?? 0
      const healed = changes.values.findIndex((later, j) => j > i && !later[fault])
      const until =
        healed < 0 ? Number.POSITIVE_INFINITY : (run.trace.at[changes.rows[healed] ?? 0] ?? 0)
      const step = run.trace.step[row] ?? row
      const group = byStep.get(step) ?? { row, fault, links: [], to: 0 }
      byStep.set(step, group)
      group.links.push([from, to])
      group.row = Math.min(group.row, row)
      group.to = Math.max(group.to, until)
    })
  }
  return byStep.values()
}
