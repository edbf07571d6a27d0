/**
 * Counts watches by client. Any client may add watches until the node has `max`. Beyond that, a reserve of
 * `max / 2` is open to clients with fewer than `max / 100`, so that one client cannot lock the others out.
 */
export class WatchQuota<Client> {
  readonly #max: number
  readonly #counts = new Map<Client, number>()
  #total = 0

  constructor(max: number) {
    this.#max = max
  }

  admits(client: Client): boolean {
    const mayUseReserve = (this.#counts.get(client) ?? 0) < this.#max / 100
    return this.#total < this.#max * (mayUseReserve ? 1.5 : 1)
  }

  /** Records that a client has one watch more, or one less. */
  count(client: Client, change: 1 | -1): void {
    const count = (this.#counts.get(client) ?? 0) + change
    if (count === 0) this.#counts.delete(client)
    else this.#counts.set(client, count)
    this.#total += change
  }
}
