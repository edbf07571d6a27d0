import { compareZxids, type Zxid } from '../../core/zxid.ts'
import type { GuardedEvent } from '../event.ts'

/** The last events of a server, for clients that were at another server when they happened. */
export class RecentEvents {
  readonly #max: number
  /** All events after this transaction are here. */
  #after: Zxid
  #events: GuardedEvent[] = []

  constructor(after: Zxid, max: number) {
    this.#after = after
    this.#max = max
  }

  add(event: GuardedEvent): void {
    this.#events.push(event)
    // The array shrinks rarely, because that copies it.
    if (this.#events.length < 2 * this.#max) return
    this.#after = (this.#events[this.#max - 1] as GuardedEvent).event.zxid
    this.#events = this.#events.slice(this.#max)
  }

  /** The events after a transaction; `undefined` if some of them were evicted. */
  since(zxid: Zxid): readonly GuardedEvent[] | undefined {
    if (compareZxids(zxid, this.#after) < 0) return undefined
    return this.#events.slice(this.#events.findLastIndex((one) => isUpTo(one, zxid)) + 1)
  }
}

function isUpTo({ event }: GuardedEvent, zxid: Zxid): boolean {
  return compareZxids(event.zxid, zxid) <= 0
}
