import type { Fact } from '@lockstep/process'

/** Code that cannot be graded: it does not parse, throws, never returns, or returns the wrong type. */
export class SubmissionError extends Error {
  readonly fact: Fact
  /** The 1-based line in the submission, if the stack trace lacks it. */
  readonly line: number | undefined

  constructor(fact: Fact, line?: number) {
    super(fact.say)
    this.fact = fact
    this.line = line
  }
}
