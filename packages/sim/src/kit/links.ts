import type { Fact, NodeId, TraceEvent } from '@lockstep/process'

/** Describes the link changes of one step. Each event cuts or restores one direction of a link. */
export function linksReport(events: readonly TraceEvent[]): Fact {
  const isCut = events[0]?.kind === 'cut'
  const links = events.map(({ node = '', peer = '' }) => [node, peer] as const)
  const [nodes, others, ...more] = groupsOf(links).toSorted((a, b) => a.length - b.length)
  // A participant that reaches nobody is cut off from nodes and clients: too many to name.
  if (nodes?.length === 1 && others !== undefined && others.length > 4) {
    return { say: isCut ? 'isolated' : 'rejoined', node: nodes }
  }
  if (nodes !== undefined && others !== undefined && more.length === 0) {
    return { say: isCut ? 'partitioned' : 'reconnected', nodes, others }
  }
  const named = links.map(([node, peer]) => ({ say: 'link', node, peer }))
  return { say: isCut ? 'links-cut' : 'links-restored', links: named }
}

/** The groups of a partition; empty unless the links are exactly those between groups, in both directions. */
function groupsOf(links: readonly (readonly [NodeId, NodeId])[]): readonly (readonly NodeId[])[] {
  const affected = new Set(links.map(([from, to]) => `${from} ${to}`))
  const groups: NodeId[][] = []
  for (const id of new Set(links.flat())) {
    const own = groups.find(([first]) => !affected.has(`${id} ${first}`))
    if (own === undefined) groups.push([id])
    else own.push(id)
  }
  const between = groups.flatMap((group) =>
    groups.flatMap((other) =>
      other === group ? [] : group.flatMap((a) => other.map((b) => [a, b])),
    ),
  )
  const isPartition = between.every(([a, b]) => affected.has(`${a} ${b}`))
  return isPartition && between.length === affected.size ? groups : []
}
