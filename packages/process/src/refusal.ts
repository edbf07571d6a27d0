import { type ErrorKind, LockstepError } from './async/errors.ts'
import { withFact, worded } from './fact.ts'

/** A request that is rejected in the current state. The message says how to fix it. */
export class Refusal extends LockstepError {
  /** `code` is machine-readable: one word, or a few with hyphens. */
  constructor(code: string, message: string, kind: ErrorKind = 'invalid') {
    super(code, message, { kind })
  }
}

/** Creates a refusal with a fact. The error's code is that of the fact, up to the first dot. */
export function refusal(...wording: Parameters<typeof worded>): Refusal {
  const fact = worded(...wording)
  return withFact(new Refusal(fact.say.replace(/\..*/, ''), fact.text), fact)
}
