import type { Context, Milliseconds } from '../context.ts'

/** A term or epoch this far ahead of a node's own is normal: the node missed some elections. */
const stepMax = 1000

/** A protocol's rule for accepting a term or epoch that is far `ahead`, `sinceMs` after the last such jump. */
export interface LeapRules {
  mayLeap(ahead: number, sinceMs: Milliseconds): boolean
}

/** Rate-limits large jumps of a term or epoch, so that a faulty peer cannot exhaust the numbers. @internal */
export class Leaps {
  readonly #context: Pick<Context, 'elapsed'>
  readonly #rules: LeapRules
  /** When this node last accepted a large jump. */
  #lastJumpAt: Milliseconds = Number.NEGATIVE_INFINITY

  constructor(context: Pick<Context, 'elapsed'>, rules: LeapRules) {
    this.#context = context
    this.#rules = rules
  }

  /** Whether a node with the term or epoch `own` accepts `other`. */
  believes(other: number, own: number): boolean {
    const ahead = other - own
    if (ahead <= stepMax) return true
    const now = this.#context.elapsed()
    if (!this.#rules.mayLeap(ahead, now - this.#lastJumpAt)) return false
    this.#lastJumpAt = now
    return true
  }
}
