import type { InterruptibleClock, Milliseconds } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'

/** Says how items travel together. */
export interface BatchesOptions<Item, Result> {
  /** Returns a result for each item, in their order. */
  readonly send: (items: readonly Item[]) => Promise<readonly Result[]>
  readonly sizeOf: (item: Item) => number
  /** The most that the sizes of one batch add up to. A larger item travels alone. */
  readonly sizeMax: number
  /** A slow batch holds up the next one for this time. */
  readonly waitMs: Milliseconds
  readonly clock: InterruptibleClock
}

interface Waiting<Item, Result> {
  readonly item: Item
  readonly resolve: (result: Result) => void
  readonly reject: (error: unknown) => void
}

/** Sends an item at once if nothing is in flight. Items that come meanwhile share the next request. */
export class Batches<Item, Result> {
  readonly #options: BatchesOptions<Item, Result>
  readonly #waiting: Waiting<Item, Result>[] = []
  #isSending = false

  constructor(options: BatchesOptions<Item, Result>) {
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
    const { clock, waitMs: timeoutMs } = this.#options
    this.#isSending = true
    while (this.#waiting.length > 0)
      await endsWithin(this.#send(this.#next()), { clock, timeoutMs, background: true })
    this.#isSending = false
  }

  #next(): readonly Waiting<Item, Result>[] {
    const { sizeOf, sizeMax } = this.#options
    let size = 0
    const end = this.#waiting.findIndex(({ item }) => (size += sizeOf(item)) > sizeMax)
    return this.#waiting.splice(0, end === -1 ? this.#waiting.length : Math.max(1, end))
  }

  async #send(batch: readonly Waiting<Item, Result>[]): Promise<void> {
    try {
      const results = await this.#options.send(batch.map(({ item }) => item))
      for (const [at, { resolve }] of batch.entries()) resolve(results[at] as Result)
    } catch (error) {
      for (const { reject } of batch) reject(error)
    }
  }
}
