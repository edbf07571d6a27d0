import type { Milliseconds, NodeId, Port } from '@lockstep/process'
import { type Configuration, membersOf } from '../configuration.ts'

/**
 * A client's node list: first the seed nodes, then the members that the cluster reports.
 *
 * The client refreshes the members from the leader when it learns of an unknown node, or when a node does not
 * respond. The latter is rate-limited, since the node may just be down.
 *
 * Follower reads skip removed nodes, whose logs no longer advance. Leader discovery tries every node ever
 * known, since any of them may know the leader.
 */
export class KnownNodes {
  #members: readonly NodeId[]
  #all: readonly NodeId[]
  readonly #port: Pick<Port, 'elapsed' | 'locate'>
  readonly #refreshIntervalMs: Milliseconds
  readonly #fetchMembers: () => Promise<unknown>
  #clusterId: number | undefined
  #isRefreshing = false
  #refreshedAt = Number.NEGATIVE_INFINITY

  /**
   * `fetchMembers` passes the leader's response to `learn`, and never rejects. Failures trigger it at most
   * once per `refreshIntervalMs`.
   */
  constructor(
    seeds: readonly NodeId[],
    port: Pick<Port, 'elapsed' | 'locate'>,
    refreshIntervalMs: Milliseconds,
    fetchMembers: () => Promise<unknown>,
  ) {
    this.#port = port
    this.#refreshIntervalMs = refreshIntervalMs
    this.#members = seeds
    this.#all = seeds
    this.#fetchMembers = fetchMembers
  }

  /** The members, as far as the client knows; at least one. */
  get members(): readonly NodeId[] {
    return this.#members
  }

  /** The current and all former members. */
  get all(): readonly NodeId[] {
    return this.#all
  }

  /** The cluster ID that the leader last reported, if any. */
  get founding(): number | undefined {
    return this.#clusterId
  }
  /** Sets the cluster ID. */
  foundedAs(clusterId: number | undefined): void {
    this.#clusterId = clusterId
  }

  /** Adopts the configuration that the leader reported. */
  learn(configuration: Configuration): void {
    this.#clusterId = configuration.founding
    for (const { id, address } of configuration.addresses) this.#port.locate?.(id, address)
    const members = membersOf(configuration)
    if (members.length === 0) return
    this.#members = members
    this.#all = [...new Set([...this.#all, ...members])]
  }

  /** Refreshes the members if a leader hint names an unknown node. */
  named(id: NodeId): void {
    if (!this.#members.includes(id)) void this.#refresh()
  }

  /** Called when a member did not respond, rejected a read, or now belongs to another cluster. */
  silent(): void {
    if (this.#port.elapsed() - this.#refreshedAt >= this.#refreshIntervalMs) void this.#refresh()
  }

  /** Refreshes the members in the background. */
  async #refresh(): Promise<void> {
    if (this.#isRefreshing) return
    this.#isRefreshing = true
    this.#refreshedAt = this.#port.elapsed()
    await this.#fetchMembers()
    this.#isRefreshing = false
  }
}
