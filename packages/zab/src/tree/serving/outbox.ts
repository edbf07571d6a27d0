import { countWithin, sizeOf } from '../../core/size.ts'
import type { StreamItem } from '../messages.ts'

/** Buffers a connection's events and responses until the client acknowledges them. */
export class Outbox {
  readonly #items: StreamItem[] = []
  /** The sequence number of the first unacknowledged item. */
  #first = 1
  /** How many of these were sent. */
  #sent = 0

  /** The number of unacknowledged items. */
  get size(): number {
    return this.#items.length
  }

  /** Whether there is something that was not sent yet. */
  get hasUnsent(): boolean {
    return this.#sent < this.#items.length
  }

  add(item: StreamItem): void {
    this.#items.push(item)
  }

  /** Drops the items that the client has acknowledged. */
  acknowledge(acknowledged: number): void {
    const count = Math.min(acknowledged + 1 - this.#first, this.#items.length)
    if (count <= 0) return
    this.#first += count
    this.#sent = Math.max(0, this.#sent - count)
    this.#items.splice(0, count)
  }

  /** The unsent items that fit into one reply, and the sequence number of the first. */
  take(bytesMax: number): { readonly first: number; readonly items: readonly StreamItem[] } {
    const first = this.#first + this.#sent
    const unsent = this.#items.slice(this.#sent)
    const items = unsent.slice(0, countWithin(unsent, bytesMax, sizeOfItem))
    this.#sent += items.length
    return { first, items }
  }

  /** Marks all unacknowledged items for retransmission, because a reply was lost. */
  rewind(): void {
    this.#sent = 0
  }
}

/** The approximate size of an item, without its paths and data. */
const headBytes = 200

function sizeOfItem(item: StreamItem): number {
  if (item.type === 'event') return headBytes + sizeOf(item.event.path)
  if (item.result.type !== 'ok') return headBytes
  const { answer: response } = item.result
  if (response.type !== 'written')
    return headBytes + sizeOf(response.type === 'node' ? response.data : response)
  return response.results.reduce((sum, { path }) => sum + headBytes + sizeOf(path), 0)
}
