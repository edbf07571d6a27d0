/** Hands a fixed number of permits to clients in round-robin order, so that one with many requests waits longest. */
export class FairQueue {
  /** The clients that wait, the next one first. */
  readonly #waiting = new Map<object, Set<() => void>>()
  #free: number

  constructor(permits: number) {
    this.#free = permits
  }

  queuedCount(client: object): number {
    return this.#waiting.get(client)?.size ?? 0
  }

  /** Takes a permit if one is free. Otherwise it returns the promise of one. */
  acquire(client: object): Promise<void> | undefined {
    if (this.#free > 0) return void this.#free--
    const own = this.#waiting.get(client) ?? new Set()
    this.#waiting.set(client, own)
    return new Promise((resolve) => own.add(resolve))
  }

  release(): void {
    const [first] = this.#waiting
    if (first === undefined) return void this.#free++
    const [client, own] = first
    const [next] = own
    this.#waiting.delete(client)
    if (next !== undefined) own.delete(next)
    if (own.size > 0) this.#waiting.set(client, own)
    next?.()
  }
}
