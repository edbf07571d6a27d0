import type { NodeId } from '@lockstep/process'
import type { Failure, Outcome } from './outcome.ts'

/** A call of a client did not succeed. The message says what happened, and how to correct it. */
export class RaftError extends Error {
  override readonly name = 'RaftError'
  /** A `FailureCode` or an `UnknownCode`; also a `RefusalCode` of the store, or a `ChangeRefusalCode`. */
  readonly code: string
  /**
   * Whether the command may have been applied, or may still be. If this is `false`, it is safe to
   * ask again.
   */
  readonly maybeApplied: boolean
  /** The leader, as far as the last node knows that was asked. */
  readonly leader: NodeId | undefined

  constructor(failure: Failure<string>) {
    super(failure.text)
    this.code = failure.code
    this.maybeApplied = failure.type === 'unknown'
    this.leader = failure.type === 'failed' ? failure.leader : undefined
  }
}

/** The value of an outcome. Throws a `RaftError` if there is none. */
export function orThrow<Value>(outcome: Outcome<Value, string>): Value {
  if (outcome.type === 'ok') return outcome.value
  throw new RaftError(outcome)
}
