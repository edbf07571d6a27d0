import type { Milliseconds, NodeId, Port } from '@lockstep/process'
import { type Configuration, membersOf } from '../configuration.ts'

/**
 * The nodes that a client asks: first those that it was given, then the members that the cluster
 * names.
 *
 * Members come and go while a client lives. When the client hears of an unknown node, or a node
 * does not answer, it asks the leader for the members. For silence it does so only now and then,
 * since the node may just be down.
 *
 * Questions that any member may answer do not go to removed nodes, whose log has ended. The search
 * for the leader asks all nodes that were ever known, since each may know the leader.
 */
export class KnownNodes {
  #members: readonly NodeId[]
  #all: readonly NodeId[]
  readonly #port: Pick<Port, 'elapsed' | 'locate'>
  readonly #doubtEveryMs: Milliseconds
  readonly #askLeader: () => Promise<unknown>
  #founding: number | undefined
  #isAsking = false
  #asked = Number.NEGATIVE_INFINITY

  /**
   * `askLeader` calls `learn` with the leader's answer, and does not reject. For silence it is
   * called at most once in `doubtEveryMs`.
   */
  constructor(
    told: readonly NodeId[],
    port: Pick<Port, 'elapsed' | 'locate'>,
    doubtEveryMs: Milliseconds,
    askLeader: () => Promise<unknown>,
  ) {
    this.#port = port
    this.#doubtEveryMs = doubtEveryMs
    this.#members = told
    this.#all = told
    this.#askLeader = askLeader
  }

  /** The members, as far as the client knows; at least one. */
  get members(): readonly NodeId[] {
    return this.#members
  }

  /** The members and all that were known before. */
  get all(): readonly NodeId[] {
    return this.#all
  }

  /** The founding of the cluster, as its leader said last; `undefined` before that. */
  get founding(): number | undefined {
    return this.#founding
  }

  /** The leader named the founding of its cluster. */
  foundedAs(founding: number | undefined): void {
    this.#founding = founding
  }

  /** The leader named the members. */
  learn(configuration: Configuration): void {
    this.#founding = configuration.founding
    for (const { id, address } of configuration.addresses) this.#port.locate?.(id, address)
    const members = membersOf(configuration)
    if (members.length === 0) return
    this.#members = members
    this.#all = [...new Set([...this.#all, ...members])]
  }

  /** A node was named as the leader. */
  named(id: NodeId): void {
    if (!this.#members.includes(id)) void this.#ask()
  }

  /** A member did not answer, refused a read, or belongs to another cluster now. */
  silent(): void {
    if (this.#port.elapsed() - this.#asked >= this.#doubtEveryMs) void this.#ask()
  }

  /** Asks the leader while other calls go on. */
  async #ask(): Promise<void> {
    if (this.#isAsking) return
    this.#isAsking = true
    this.#asked = this.#port.elapsed()
    await this.#askLeader()
    this.#isAsking = false
  }
}
