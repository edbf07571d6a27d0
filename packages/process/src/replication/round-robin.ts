import type { NodeId } from '../context.ts'

/** Picks a node round-robin. There must be at least one. */
export function inTurn(nodes: readonly NodeId[], turn: number): NodeId {
  return nodes[turn % nodes.length] as NodeId
}
