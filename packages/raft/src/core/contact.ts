import type { Context, Milliseconds, NodeId } from '@lockstep/process'
import { type Groups, quorumIndex } from '@lockstep/process/replication'

/**
 * Tracks the last contact with other nodes, on this node's clock: a follower's with its leader, and a
 * leader's with its followers.
 *
 * This keeps a candidate from deposing an active leader (thesis §4.2.3, §9.6), and lets a leader detect that
 * it has lost its quorum (thesis §6.2).
 */
export class ContactTracker {
  readonly #context: Pick<Context, 'id' | 'elapsed'>
  readonly #timeoutMinMs: Milliseconds
  /** Startup counts as contact with the leader, because there may have been some just before the restart. */
  #leaderSeenAt: Milliseconds = 0
  readonly #respondedAt = new Map<NodeId, Milliseconds>()
  /** When this leader first waited for each follower. */
  readonly #trackedSince = new Map<NodeId, Milliseconds>()

  /** `timeoutMinMs` is the minimum election timeout, before which no node has a reason to campaign. */
  constructor(context: Pick<Context, 'id' | 'elapsed'>, timeoutMinMs: Milliseconds) {
    this.#context = context
    this.#timeoutMinMs = timeoutMinMs
  }

  onLeaderMessage(): void {
    this.#leaderSeenAt = this.#context.elapsed()
  }

  /** Whether a message from the leader arrived within the minimum election timeout. */
  get isLeaderActive(): boolean {
    return this.#context.elapsed() - this.#leaderSeenAt < this.#timeoutMinMs
  }

  /** Called on becoming leader. */
  lead(): void {
    this.#respondedAt.clear()
    this.#trackedSince.clear()
  }

  /** Starts tracking a new follower, which gets a grace period before it counts as inactive. */
  track(follower: NodeId): void {
    this.#trackedSince.set(follower, this.#context.elapsed())
    this.#respondedAt.delete(follower)
  }

  /** Stops tracking a follower that was removed. */
  forget(follower: NodeId): void {
    this.#trackedSince.delete(follower)
    this.#respondedAt.delete(follower)
  }

  onResponse(follower: NodeId): void {
    this.#respondedAt.set(follower, this.#context.elapsed())
  }

  /** Whether a follower responded within the minimum election timeout. */
  isActive(follower: NodeId): boolean {
    const at = this.#respondedAt.get(follower)
    return at !== undefined && this.#context.elapsed() - at < this.#timeoutMinMs
  }

  /** When a follower last responded; 0 for never. */
  respondedAt(follower: NodeId): Milliseconds {
    return this.#respondedAt.get(follower) ?? 0
  }

  /** The time since this leader last had contact with a majority of every group, counting itself. */
  silence(groups: Groups): Milliseconds {
    const now = this.#context.elapsed()
    const lastContactAt = (id: NodeId): Milliseconds =>
      id === this.#context.id ? now : (this.#respondedAt.get(id) ?? this.#trackedSince.get(id) ?? 0)
    return now - quorumIndex(groups, lastContactAt, 0)
  }
}
