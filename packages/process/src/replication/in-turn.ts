import type { NodeId } from '../context.ts'

/** The node whose turn it is, in a circle. There must be at least one node. */
export function inTurn(nodes: readonly NodeId[], turn: number): NodeId {
  return nodes[turn % nodes.length] as NodeId
}
