import type { InterruptibleClock, Milliseconds } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'

/** Options of request batching. */
export interface BatcherOptions<Item, Result> {
  /** Returns a result for each item, in their order. */
  readonly send: (items: readonly Item[]) => Promise<readonly Result[]>
  readonly sizeOf: (item: Item) => number
  /** The maximum total size of a batch. A larger item is sent alone. */
  readonly sizeMax: number
  /** The longest time that a slow batch delays the next one. */
  readonly waitMs: Milliseconds
  /** The least time from the start of one batch to that of the next, unless that is full. Default: 0. */
  readonly intervalMs?: () => Milliseconds
  readonly clock: InterruptibleClock
}

interface PendingItem<Item, Result> {
  readonly item: Item
  readonly resolve: (result: Result) => void
  readonly reject: (error: unknown) => void
}

/** Sends an item immediately if nothing is in flight. Items that arrive meanwhile are batched into the next request. */
export class Batcher<Item, Result> {
  readonly #options: BatcherOptions<Item, Result>
  readonly #waiting: PendingItem<Item, Result>[] = []
  #isSending = false
  #sentAt: Milliseconds = Number.NEGATIVE_INFINITY

  constructor(options: BatcherOptions<Item, Result>) {
    this.#options = options
  }

  /** Rejects with the error of the item's batch. */
  add(item: Item): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ item, resolve, reject })
      if (!this.#isSending) void this.#sendAll()
    })
  }

  async #sendAll(): Promise<void> {
    const { clock, waitMs: timeoutMs, intervalMs } = this.#options
    this.#isSending = true
    while (this.#waiting.length > 0) {
      const lingerMs = this.#sentAt + (intervalMs?.() ?? 0) - clock.elapsed()
      if (lingerMs > 0 && this.#firstLeftOut() === -1) await clock.sleep(Math.ceil(lingerMs))
      this.#sentAt = clock.elapsed()
      await endsWithin(this.#send(this.#next()), { clock, timeoutMs, background: true })
    }
    this.#isSending = false
  }

  #next(): readonly PendingItem<Item, Result>[] {
    const end = this.#firstLeftOut()
    return this.#waiting.splice(0, end === -1 ? this.#waiting.length : Math.max(1, end))
  }

  /** The index of the first item for which the next batch has no room, or -1. */
  #firstLeftOut(): number {
    const { sizeOf, sizeMax } = this.#options
    let size = 0
    return this.#waiting.findIndex(({ item }) => (size += sizeOf(item)) > sizeMax)
  }

  async #send(batch: readonly PendingItem<Item, Result>[]): Promise<void> {
    try {
      const results = await this.#options.send(batch.map(({ item }) => item))
      for (const [at, { resolve }] of batch.entries()) resolve(results[at] as Result)
    } catch (error) {
      for (const { reject } of batch) reject(error)
    }
  }
}
