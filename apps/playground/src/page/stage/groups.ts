import type { NodeId } from '@lockstep/process'
import type { Run } from '../run/run.ts'

/**
 * The groups into which cut links divide some participants, the largest last. Within a group everybody is reachable,
 * at least through others. A client relays nothing, so one that reaches several groups belongs to none.
 */
export function groupsAt(
  run: Run,
  row: number,
  ids: readonly NodeId[],
): readonly (readonly NodeId[])[] {
  const isCut = (a: NodeId, b: NodeId): boolean =>
    run.states.link(a, b, row).cut && run.states.link(b, a, row).cut
  const areLinked = (a: NodeId, b: NodeId): boolean =>
    !isCut(a, b) && !(run.isClient(a) && run.isClient(b))
  const nodes = ids.filter((id) => !run.isClient(id))
  let groups: NodeId[][] = []
  for (const id of nodes) {
    const linked = groups.filter((group) => group.some((other) => areLinked(id, other)))
    groups = [...groups.filter((group) => !linked.includes(group)), [...linked.flat(), id]]
  }
  for (const id of ids.filter((one) => run.isClient(one))) {
    const [first, ...others] = groups.filter((group) => group.some((other) => areLinked(id, other)))
    if (first === undefined) groups.push([id])
    else if (others.length === 0) first.push(id)
  }
  return groups.sort((a, b) => a.length - b.length)
}
