import { assert } from '@lockstep/process'
import type { Ask, TreeAsk } from '../messages.ts'

/** The requests of a connection. The network may double and reorder them, but each has its turn once. */
export class Turns {
  /** Requests whose turn has not come. */
  readonly #early = new Map<number, Ask>()
  readonly #begun = new Set<number>()
  /** The messages without a reply, by the turn of their last request. */
  readonly #ids = new Map<number, number>()
  #next = 1

  /** How many requests have begun and are not done. They wait for the leader. */
  get begun(): number {
    return this.#begun.size
  }

  /** The request whose turn it is; `undefined` if it is not there. */
  get next(): { readonly turn: number; readonly ask: Ask } | undefined {
    const ask = this.#early.get(this.#next)
    return ask && { turn: this.#next, ask }
  }

  /** Whether there is room for the message that begins with a turn. The oldest open one always has room. */
  hasRoomFor(turn: number, most: number): boolean {
    return turn < this.#next - this.#begun.size + most
  }

  /** Takes the requests of a message. Returns false if the last one was done before. */
  take({ id, turn, asks }: TreeAsk): boolean {
    const last = turn + asks.length - 1
    if (last < this.#next && !this.#begun.has(last)) return false
    for (const [i, ask] of asks.entries())
      if (turn + i >= this.#next) this.#early.set(turn + i, ask)
    this.#ids.set(last, id)
    return true
  }

  /** Begins to work on the next request. */
  begin(): void {
    this.#begun.add(this.#next)
    const isThere = this.#early.delete(this.#next++)
    assert(isThere, 'a request begins only once it has arrived')
  }

  /** A request is done. Returns the message that now gets its reply, if there is one. */
  finish(turn: number): number | undefined {
    const id = this.#ids.get(turn)
    this.#ids.delete(turn)
    const hadBegun = this.#begun.delete(turn)
    assert(hadBegun, 'a request is answered once, after it has begun')
    return id
  }

  /** Takes the messages that wait for a request from this turn on. The requests keep their turns. */
  takeIds(from: number): readonly number[] {
    const waiting = [...this.#ids].filter(([last]) => last >= from)
    for (const [last] of waiting) this.#ids.delete(last)
    return waiting.map(([, id]) => id)
  }
}
