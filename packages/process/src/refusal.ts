import { type ErrorKind, LockstepError } from './async/errors.ts'

/** A request that is rejected in the current state. The message says how to fix it. */
export class Refusal extends LockstepError {
  /** `code` is machine-readable: one word, or a few with hyphens. */
  constructor(code: string, message: string, kind: ErrorKind = 'invalid') {
    super(code, message, { kind })
  }
}
