import type { NodeId } from '@lockstep/process'
import { type ErrorKind, LockstepError } from '@lockstep/process/async'
import type { Failure, Outcome } from './outcome.ts'

/** Every other code says that the request is wrong, so its kind is `invalid`. */
const kinds: Readonly<Record<string, ErrorKind>> = {
  timeout: 'timeout',
  'not-leader': 'unavailable',
  dropped: 'unavailable',
  'own-term-not-committed': 'unavailable',
  'unreachable-quorum': 'unavailable',
  overloaded: 'exhausted',
  'lease-full': 'exhausted',
  'no-space': 'exhausted',
  'change-under-way': 'conflict',
  'not-caught-up': 'conflict',
  'already-a-member': 'conflict',
  'lease-exists': 'conflict',
  'not-a-counter': 'conflict',
  'unknown-member': 'not-found',
  'unknown-node': 'not-found',
  'key-not-found': 'not-found',
  'lease-not-found': 'not-found',
  'future-revision': 'not-found',
  compacted: 'not-found',
  'session-expired': 'lost',
  'lease-lost': 'lost',
  aborted: 'closed',
  closed: 'closed',
}

/**
 * A client call failed. The message says what happened, and how to correct it. `code` is a `FailureCode`, an
 * `UnknownCode`, a `ChangeRefusalCode` or a `RefusalCode` of the store.
 */
export class RaftError extends LockstepError {
  override readonly name = 'RaftError'
  /** The leader hint from the last node contacted. */
  readonly leader: NodeId | undefined

  constructor(failure: Failure<string>) {
    const { type, code, text } = failure
    super(code, text, { kind: kinds[code] ?? 'invalid', maybeApplied: type === 'unknown' })
    this.leader = failure.type === 'failed' ? failure.leader : undefined
  }
}

/** The value of an outcome. Throws a `RaftError` if there is none. */
export function orThrow<Value>(outcome: Outcome<Value, string>): Value {
  if (outcome.type === 'ok') return outcome.value
  throw new RaftError(outcome)
}
