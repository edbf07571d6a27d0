import type { Fault, NodeId } from '@lockstep/process'
import type { Run } from '../run/run.ts'

/**
 * The faults that repair every cut link between some participants and all others, and nothing else. A heal does that
 * in one step, but it also restarts nodes, so it serves only while nothing else is broken.
 */
export function repairsOf(run: Run, row: number, group: readonly NodeId[]): readonly Fault[] {
  const { links, statuses, stalls, throttles, offsets } = run.states
  const mends: Fault[] = []
  let hasOtherFaults =
    [...statuses.all.keys()].some(
      (id) => run.statusAt(id, row) !== 'up' && isPresent(run, row, id),
    ) ||
    [stalls, throttles].some(({ all }) => [...all.values()].some((one) => one.after(row))) ||
    [...offsets.all.values()].some((one) => one.after(row) !== undefined)
  for (const key of links.all.keys()) {
    const [from = '', to = ''] = key.split('>')
    const { cut, held, slow, lose } = run.states.link(from, to, row)
    const isCrossing = group.includes(from) !== group.includes(to)
    hasOtherFaults ||= held || slow > 0 || lose > 0 || (cut && !isCrossing)
    const isCovered = group.includes(to) && run.states.link(to, from, row).cut
    if (cut && isCrossing && !isCovered) mends.push({ do: 'mend', from, to, both: true })
  }
  return hasOtherFaults || mends.length === 0 ? mends : [{ do: 'heal' }]
}

function isPresent(run: Run, row: number, id: NodeId): boolean {
  return run.isClient(id) || run.nodesAt(row).includes(id)
}
