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

  /** The number of requests that are waiting for the leader. */
  get inProgress(): number {
    return this.#inProgress.size
  }

  /** The next request in sequence; `undefined` if it has not arrived. */
  get next(): { readonly seq: number; readonly request: SessionRequest } | undefined {
    const request = this.#buffered.get(this.#next)
    return request && { seq: this.#next, request }
  }

  /** Whether a message that starts at this sequence number is within the window. The oldest pending one always is. */
  hasRoomFor(seq: number, max: number): boolean {
    return seq < this.#next - this.#inProgress.size + max
  }

  /** Buffers the requests of a message. Returns false if the last one has already completed. */
  take({ id, turn: seq, asks: bodies }: TreeAsk): boolean {
    const last = seq + bodies.length - 1
    if (last < this.#next && !this.#inProgress.has(last)) return false
    for (const [i, request] of bodies.entries())
      if (seq + i >= this.#next) this.#buffered.set(seq + i, request)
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
  finish(seq: number): number | undefined {
    const id = this.#ids.get(seq)
    this.#ids.delete(seq)
    const hadBegun = this.#inProgress.delete(seq)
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
