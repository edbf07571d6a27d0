import type { Fact } from '@lockstep/process'

/** Code that cannot be graded: it does not parse, throws, never returns, or returns the wrong type. */
export class Mistake extends Error {
  readonly fact: Fact
  /** The line of the answer, from 1, if the error's stack does not tell it. */
  readonly line: number | undefined

  constructor(fact: Fact, line?: number) {
    super(fact.say)
    this.fact = fact
    this.line = line
  }
}
