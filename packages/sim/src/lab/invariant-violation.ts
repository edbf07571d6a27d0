import type { Fact } from '@lockstep/process'

/** A broken invariant. */
export interface InvariantViolation {
  readonly invariant: string
  readonly text: string
  /** The same as a code with fields, for other languages. */
  readonly fact?: Fact
}
