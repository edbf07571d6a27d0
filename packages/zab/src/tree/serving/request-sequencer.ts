import { assert } from '@lockstep/process'
import type { SessionRequest, TreeAsk } from '../messages.ts'

/** Orders and deduplicates a connection's requests by sequence number (`turn` on the wire). */
export class RequestSequencer {
  /** Requests that have not started. */
  readonly #buffered = new Map<number, SessionRequest>()
  readonly #inProgress = new Set<number>()
  /** The messages without a reply, by the sequence number of their last request. */
  readonly #ids = new Map<number, number>()
  #next = 1

  /** How many requests have begun and are not done. They wait for the leader. */
  get begun(): number {
    return this.#inProgress.size
  }

  /** The next request in sequence; `undefined` if it has not arrived. */
  get next(): { readonly turn: number; readonly request: SessionRequest } | undefined {
    const request = this.#buffered.get(this.#next)
    return request && { turn: this.#next, request }
  }

  /** Whether a message that starts at this sequence number is within the window. The oldest pending one always is. */
  hasRoomFor(turn: number, max: number): boolean {
    return turn < this.#next - this.#inProgress.size + max
  }

  /** Buffers the requests of a message. Returns false if the last one was done before. */
  take({ id, turn, asks }: TreeAsk): boolean {
    const last = turn + asks.length - 1
    if (last < this.#next && !this.#inProgress.has(last)) return false
    for (const [i, request] of asks.entries())
      if (turn + i >= this.#next) this.#buffered.set(turn + i, request)
    this.#ids.set(last, id)
    return true
  }

  /** Begins to work on the next request. */
  begin(): void {
    this.#inProgress.add(this.#next)
    const hasArrived = this.#buffered.delete(this.#next++)
    assert(hasArrived, 'a request begins only once it has arrived')
  }

  /** A request is done. Returns the message that now gets its reply, if there is one. */
  finish(turn: number): number | undefined {
    const id = this.#ids.get(turn)
    this.#ids.delete(turn)
    const hadBegun = this.#inProgress.delete(turn)
    assert(hadBegun, 'a request is answered once, after it has begun')
    return id
  }

  /**
   * Removes and returns the IDs of the messages that wait for a request at or after `from`. The requests stay
   * buffered.
   */
  takeIds(from: number): readonly number[] {
    const waiting = [...this.#ids].filter(([last]) => last >= from)
    for (const [last] of waiting) this.#ids.delete(last)
    return waiting.map(([, id]) => id)
  }
}
