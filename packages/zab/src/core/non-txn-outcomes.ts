import type { Declined, Unchanged } from './messages.ts'
import { compareZxids, type Zxid } from './zxid.ts'

/** The outcome of a request that did not become a transaction. */
export type NonTxnOutcome = Declined | Unchanged

/** Holds the outcomes of requests that the leader completed without a transaction, until they may be delivered. */
export class NonTxnOutcomes {
  #all: NonTxnOutcome[] = []

  add(one: NonTxnOutcome): void {
    this.#all.push(one)
  }

  /** Removes and returns those that are due once everything up to `applied` is applied. */
  take(applied: Zxid): readonly NonTxnOutcome[] {
    const isDue = (one: NonTxnOutcome): boolean =>
      one.type === 'Declined' || compareZxids(one.after, applied) <= 0
    const due = this.#all.filter(isDue)
    if (due.length > 0) this.#all = this.#all.filter((one) => !isDue(one))
    return due
  }
}
