import type { Fact, NodeId, TraceEvent } from '@lockstep/process'

/** Describes the link changes of one step. Each event cuts or restores one direction of a link. */
export function linksReport(events: readonly TraceEvent[]): Fact {
  const isCut = events[0]?.kind === 'cut'
  const links = events.map(({ node = '', peer = '' }) => [node, peer] as const)
  const [nodes, others, ...more] = partsOf(links).toSorted((a, b) => a.length - b.length)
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

/**
 * The groups of a partition. Empty if the links are not those of a partition, in which all links
 * between two groups are concerned, in both directions, and no link within a group.
 */
function partsOf(links: readonly (readonly [NodeId, NodeId])[]): readonly (readonly NodeId[])[] {
  const concerned = new Set(links.map(([from, to]) => `${from} ${to}`))
  const parts: NodeId[][] = []
  for (const id of new Set(links.flat())) {
    const own = parts.find(([first]) => !concerned.has(`${id} ${first}`))
    if (own === undefined) parts.push([id])
    else own.push(id)
  }
  const between = parts.flatMap((part) =>
    parts.flatMap((other) => (other === part ? [] : part.flatMap((a) => other.map((b) => [a, b])))),
  )
  const isPartition = between.every(([a, b]) => concerned.has(`${a} ${b}`))
  return isPartition && between.length === concerned.size ? parts : []
}
