import type { Context, Milliseconds } from '../context.ts'

/** A term or an epoch this far after a node's own is nothing special: the node missed some elections. */
const stepMax = 1000

/** The decision of a protocol on a number that is `ahead` of a node's own, `sinceMs` after the last leap. */
export interface LeapRules {
  mayLeap(ahead: number, sinceMs: Milliseconds): boolean
}

/** Which terms or epochs of others a node believes, so that a liar cannot use all of them up. @internal */
export class Leaps {
  readonly #context: Pick<Context, 'elapsed'>
  readonly #rules: LeapRules
  /** When this node last believed a number far after its own. */
  #leaptAt: Milliseconds = Number.NEGATIVE_INFINITY

  constructor(context: Pick<Context, 'elapsed'>, rules: LeapRules) {
    this.#context = context
    this.#rules = rules
  }

  /** Whether a node with the term or epoch `own` believes in `other`. */
  believes(other: number, own: number): boolean {
    const ahead = other - own
    if (ahead <= stepMax) return true
    const now = this.#context.elapsed()
    if (!this.#rules.mayLeap(ahead, now - this.#leaptAt)) return false
    this.#leaptAt = now
    return true
  }
}
