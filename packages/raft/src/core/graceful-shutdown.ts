import type { NodeId } from '@lockstep/process'
import { hasQuorum } from '@lockstep/process/replication'
import { isMember } from './configuration.ts'
import type { Raft } from './raft.ts'

type ShutdownTarget = Pick<Raft, 'role' | 'leader' | 'log' | 'transferTarget' | 'transfer'>

/**
 * Graceful shutdown: a leader first transfers its leadership (thesis §3.10). Otherwise the other nodes would
 * notice only after an election timeout that the leader is gone.
 *
 * The node has finished once it follows another leader. By then it has voted for the new leader and responded
 * to its pending requests, and it can redirect its clients to the new leader. A node that does not lead, or
 * is isolated, has no leadership to transfer.
 *
 * The node does not wait for a leader that cannot come: too many voters have disconnected, or a whole
 * election timeout has passed without a leader.
 */
export class GracefulShutdown {
  readonly #raft: ShutdownTarget
  /** This node, and the members that have sent a message since they last disconnected. */
  readonly #present: Set<NodeId>
  /** Set once the node was asked to stop. */
  #finished: (() => void) | undefined
  #hasLed = false

  constructor(id: NodeId, raft: ShutdownTarget) {
    this.#raft = raft
    this.#present = new Set([id])
  }

  heard(peer: NodeId): void {
    if (!this.#present.has(peer) && isMember(this.#raft.log.configuration, peer))
      this.#present.add(peer)
  }

  hungUp(peer: NodeId): void {
    this.#present.delete(peer)
  }

  /** Whether the node was asked to stop. */
  get hasBegun(): boolean {
    return this.#finished !== undefined
  }

  /** The node was asked to stop. */
  begin(finished: () => void): void {
    this.#finished = finished
  }

  /** Called at the end of every turn. */
  flush(): void {
    if (this.#finished === undefined) return
    const { role, leader, log, transferTarget } = this.#raft
    if (!hasQuorum(log.groups, (id) => this.#present.has(id))) this.#finished()
    else if (role === 'leader') {
      this.#hasLed = true
      if (transferTarget === undefined && !this.#raft.transfer()) this.#finished()
    } else if (!this.#hasLed || leader !== undefined || role !== 'follower') this.#finished()
  }
}
