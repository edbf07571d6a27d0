import type { Context, Milliseconds, NodeId } from '@lockstep/process'
import { type Groups, quorumIndex } from '@lockstep/process/replication'

/**
 * When other nodes were heard last, by this node's own clock: a follower notes its leader, a leader
 * its followers.
 *
 * So a candidate cannot depose a leader that others hear (thesis §4.2.3, §9.6), and a leader that
 * no majority hears finds that out (thesis §6.2).
 */
export class Contact {
  readonly #context: Pick<Context, 'id' | 'elapsed'>
  readonly #leastMs: Milliseconds
  /** A start counts as a message of the leader, because the node may have heard one just before. */
  #leader: Milliseconds = 0
  readonly #answered = new Map<NodeId, Milliseconds>()
  /** When this leader first waited for each follower. */
  readonly #awaited = new Map<NodeId, Milliseconds>()

  /**
   * `leastMs` is the shortest election timeout. Before it is over, no node has a reason to start an
   * election.
   */
  constructor(context: Pick<Context, 'id' | 'elapsed'>, leastMs: Milliseconds) {
    this.#context = context
    this.#leastMs = leastMs
  }

  /** The leader spoke. */
  heardLeader(): void {
    this.#leader = this.#context.elapsed()
  }

  /** Whether the leader spoke within the shortest election timeout. */
  get hearsLeader(): boolean {
    return this.#context.elapsed() - this.#leader < this.#leastMs
  }

  /** This node leads from now on. */
  lead(): void {
    this.#answered.clear()
    this.#awaited.clear()
  }

  /** This leader waits for a new follower, which has time to answer before it counts as silent. */
  awaits(follower: NodeId): void {
    this.#awaited.set(follower, this.#context.elapsed())
    this.#answered.delete(follower)
  }

  /** A follower answered this leader. */
  answered(follower: NodeId): void {
    this.#answered.set(follower, this.#context.elapsed())
  }

  /** Whether a follower answered this leader within the shortest election timeout. */
  hears(follower: NodeId): boolean {
    const at = this.#answered.get(follower)
    return at !== undefined && this.#context.elapsed() - at < this.#leastMs
  }

  /** When a follower answered this leader last; 0 for never. */
  answeredAt(follower: NodeId): Milliseconds {
    return this.#answered.get(follower) ?? 0
  }

  /** How long this leader has not heard a majority of every group. It always hears itself. */
  silence(groups: Groups): Milliseconds {
    const now = this.#context.elapsed()
    const heard = (id: NodeId): Milliseconds =>
      id === this.#context.id ? now : (this.#answered.get(id) ?? this.#awaited.get(id) ?? 0)
    return now - quorumIndex(groups, heard, 0)
  }
}
