/** One transaction deletes all ephemeral nodes of a session. So their number and the bytes of their paths are bounded. */
import { textBytes } from '@lockstep/process/validation'
import type { SessionId, Usage, Znode } from './znode.ts'

/** The size limit of the transaction that ends a session. It must fit into a message, which has 8 MiB. */
const endingBytesMax = 6 * 1024 * 1024

/** The usage of a session without ephemeral nodes. */
export const noEphemerals: Usage = { nodes: 0, bytes: 0 }

export function ownerOf(node: Znode | undefined): SessionId | undefined {
  return node?.lifetime.type === 'ephemeral' ? node.lifetime.session : undefined
}

/** The usage of a session after it has gained or lost a node. Each delete also names the parent, and maybe a quota. */
export function withEphemeral({ nodes, bytes }: Usage, path: string, change: 1 | -1): Usage {
  return { nodes: nodes + change, bytes: bytes + change * (200 + 3 * textBytes(path)) }
}

/** Whether a session's ephemeral znodes are within the limits. */
export function isWithinLimits({ nodes, bytes }: Usage, ephemeralsMax: number): boolean {
  return nodes <= ephemeralsMax && bytes <= endingBytesMax
}
