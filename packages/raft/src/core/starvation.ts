import type { Milliseconds, NodeId } from '@lockstep/process'

/** A client that has heard only `overloaded` for this long is starving. */
const starvingAfterMs: Milliseconds = 250

/** The most refused clients that are remembered. Many never come back. */
const clientsMax = 10_000

/**
 * Finds the clients that an overloaded node starves. A client that was served asks again at once, and takes
 * the place that it has just freed. One that was refused waits longer each time, and may never find a place.
 */
export class Starvation {
  /** When each client was first refused since its last accepted request, the earliest first. */
  readonly #since = new Map<NodeId, Milliseconds>()

  isStarving(client: NodeId, now: Milliseconds): boolean {
    return now - (this.#since.get(client) ?? now) >= starvingAfterMs
  }

  refused(client: NodeId, now: Milliseconds): void {
    if (!this.#since.has(client)) this.#since.set(client, now)
    const [earliest] = this.#since.keys()
    if (this.#since.size > clientsMax && earliest !== undefined) this.#since.delete(earliest)
  }

  accepted(client: NodeId): void {
    if (this.#since.size > 0) this.#since.delete(client)
  }
}
