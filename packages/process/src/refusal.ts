import { type ErrorKind, LockstepError } from './async/errors.ts'

/** A request that cannot be met as things stand. The message says how to fix it. */
export class Refusal extends LockstepError {
  /** `code` is for programs: one word, or a few with hyphens. */
  constructor(code: string, message: string, kind: ErrorKind = 'invalid') {
    super(code, message, { kind })
  }
}
