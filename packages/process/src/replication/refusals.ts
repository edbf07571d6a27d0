import type { NodeId } from '../context.ts'
import type { Port } from '../ports.ts'

/** An error message for each node that refuses the connection of a port. */
export function refusalsBy(nodes: readonly NodeId[], port: Port): readonly string[] {
  return nodes.flatMap((node) => {
    const refusal = port.refusalBy?.(node)
    return refusal === undefined
      ? []
      : [`${node} refuses the link (${refusal.code}): ${refusal.message}`]
  })
}
