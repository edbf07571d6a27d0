import type { NodeId } from '@lockstep/process'
import type { AppendResult } from './messages.ts'
import type { LogIndex } from './term.ts'

/** What a leader heard of a follower that refuses its log. */
export interface Refused {
  /** Whether the follower says that it lost its disk, or is new, and this cannot be old news. */
  readonly isBlank: boolean
  /** Whether this leader added the follower, and has had no answer with entries since. */
  readonly isNew: boolean
  /** For how many heartbeats in a row the follower has refused an entry that it had acknowledged. */
  readonly denials: number
}

/** The followers whose disks lost entries, as far as their leader knows. */
export class FollowerDisks {
  readonly #new = new Set<NodeId>()
  /** The followers that get nothing yet, each with the first entry after the leader knew of the loss. */
  readonly #lost = new Map<NodeId, LogIndex>()
  /** The followers that learn again, each with the entry that they need before they are whole. */
  readonly #learning = new Map<NodeId, LogIndex>()
  /** The followers that refuse what they had acknowledged, since how many heartbeats. */
  readonly #denials = new Map<NodeId, number>()
  /** The followers whose refusal was counted since the last heartbeat. */
  readonly #counted = new Set<NodeId>()

  /** Forgets everything: this node leads no more, or a follower begins anew. */
  forget(follower?: NodeId): void {
    for (const notes of [this.#new, this.#lost, this.#learning, this.#denials, this.#counted]) {
      if (follower === undefined) notes.clear()
      else notes.delete(follower)
    }
  }

  /** This leader added a follower. An empty disk is no news there. */
  added(follower: NodeId): void {
    this.#new.add(follower)
  }

  /**
   * A new follower has no log. It may have been a member before, so it is whole only with the entry
   * `addedAt`, which added it. Otherwise:
   *
   * 1. n2 and n3 commit that n3 is the only voter. n1 is cut off, and still knows three voters.
   * 2. n2 loses its disk, and n3 adds it again. n2 gets the first few entries.
   * 3. n2 votes for n1, whose log is longer. n1 leads beside n3.
   */
  cameEmpty(follower: NodeId, addedAt: LogIndex): void {
    if (!this.#learning.has(follower)) this.#learning.set(follower, addedAt)
  }

  /** A follower lost entries. `next` is the entry that the leader appends now. */
  lose(follower: NodeId, next: LogIndex): void {
    this.forget(follower)
    this.#lost.set(follower, next)
  }

  /** The first entry after the leader knew that the follower had lost entries; `undefined` if it has not. */
  lostAt(follower: NodeId): LogIndex | undefined {
    return this.#lost.size === 0 ? undefined : this.#lost.get(follower)
  }

  /** A follower learns the log again. It is whole once it has the entry `until`. */
  teach(follower: NodeId, until: LogIndex): void {
    this.forget(follower)
    this.#new.add(follower)
    this.#learning.set(follower, until)
  }

  /** The entry that a follower needs before it is whole again; `undefined` if it is. */
  untilOf(follower: NodeId): LogIndex | undefined {
    return this.#learning.size === 0 ? undefined : this.#learning.get(follower)
  }

  /** A heartbeat interval went by. */
  beat(): void {
    this.#counted.clear()
  }

  /** A follower has entries on its disk. */
  acknowledged(follower: NodeId, match: LogIndex): void {
    if (this.#denials.size > 0) this.#denials.delete(follower)
    if (this.#new.size > 0 && match > 0) this.#new.delete(follower)
    if (match >= (this.untilOf(follower) ?? Number.POSITIVE_INFINITY))
      this.#learning.delete(follower)
  }

  /** A follower refused an append. Copies of one refusal count once. */
  refused(
    follower: NodeId,
    match: LogIndex,
    { rejected, hintIndex, isBlank = false }: AppendResult & { readonly success: false },
  ): Refused {
    let denials = this.#denials.get(follower) ?? 0
    if (match > 0 && rejected <= match && !this.#counted.has(follower)) {
      this.#counted.add(follower)
      this.#denials.set(follower, ++denials)
    }
    const isNew = this.#new.has(follower) || this.#learning.has(follower)
    // A refusal from the time when the follower was learning may arrive after it has caught up.
    const isNews = match === 0 || (hintIndex === 0 && rejected > match)
    return { isBlank: isBlank && isNews, isNew, denials }
  }
}
