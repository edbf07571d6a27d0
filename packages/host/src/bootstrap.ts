/**
 * When a node with an empty disk may bootstrap a cluster.
 *
 * An initial member cannot distinguish its first start from a start after disk loss, so an operator can
 * forbid the bootstrap. Otherwise the node first gives an existing cluster time to reach it.
 */
import type { Milliseconds } from '@lockstep/process'
import { redialBackoff } from './links/link.ts'

/** The time for a handshake and the first message after it. */
const handshakeMs: Milliseconds = 250

/**
 * How long an existing cluster may need to reach a node that has begun to listen on `port`. With port 0, no
 * cluster can know the node's address.
 */
export function reachedWithinMs(port: number): Milliseconds {
  return port === 0 ? 0 : redialBackoff.longestMs + handshakeMs
}

/** Why a node with an empty disk is not ready. */
export const emptyDisk: string =
  'its disk is empty, and no leader has sent it the log: to bootstrap a new cluster, start all initial nodes and allow each to bootstrap; otherwise see that the other nodes run, and that this node is a member'
