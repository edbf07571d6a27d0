/**
 * When a node with an empty disk may bootstrap a cluster.
 *
 * No rule can tell the first start of a founder from a start after the loss of its disk. So an operator
 * can forbid the bootstrap. Otherwise the node first gives an existing cluster the time to reach it.
 */
import type { Milliseconds } from '@lockstep/process'
import { redials } from './links/link.ts'

/** The time for a handshake and the first message after it. */
const handshakeMs: Milliseconds = 250

/**
 * How long an existing cluster may need to reach a node that has begun to listen on `port`. Nobody can
 * know the address of a node that asked for any free port.
 */
export function reachedWithinMs(port: number): Milliseconds {
  return port === 0 ? 0 : redials.longestMs + handshakeMs
}

/** Why a node with an empty disk is not ready. */
export const emptyDisk: string =
  'its disk is empty, and no leader has sent it the log: to bootstrap a new cluster, start all initial nodes and allow each to bootstrap; otherwise see that the other nodes run, and that this node is a member'
