import type { Declined, Unchanged } from './messages.ts'
import { compareZxids, type Zxid } from './zxid.ts'

/** What became of a request that is not a transaction. */
export type Settlement = Declined | Unchanged

/** The requests of one server's clients that the leader answered without a transaction. */
export class Settled {
  #all: Settlement[] = []

  add(one: Settlement): void {
    this.#all.push(one)
  }

  /** Takes those whose answer is due, now that the server has applied everything up to `applied`. */
  take(applied: Zxid): readonly Settlement[] {
    const isDue = (one: Settlement): boolean =>
      one.type === 'Declined' || compareZxids(one.after, applied) <= 0
    const due = this.#all.filter(isDue)
    if (due.length > 0) this.#all = this.#all.filter((one) => !isDue(one))
    return due
  }
}
