import {
  type ErrorDetails,
  type ErrorKind,
  LockstepError,
  messageOf,
} from '@lockstep/process/async'
import { remedyFor } from './permanent-failures.ts'

/** Why a lock was not granted, or cannot be used. */
export type LockErrorCode =
  /** The wait timed out: others held the lock, or the masters of Redlock were too new to grant it. */
  | 'timeout'
  /** The store did not respond, or rejected the request. The lock may stay taken until its TTL expires. */
  | 'unavailable'
  /** The lock was held and does not belong to its holder any more. */
  | 'lost'
  /** An option or an argument is out of its bounds, or the server is too old or unsafe for locks. */
  | 'invalid-option'

const kinds: Readonly<Record<LockErrorCode, ErrorKind>> = {
  timeout: 'timeout',
  unavailable: 'unavailable',
  lost: 'lost',
  'invalid-option': 'invalid',
}

/**
 * A lock was not granted, or was lost. `code` says why, and the message says what to do. Locks that were
 * closed have the code `unavailable` and the kind `closed`. A store that refuses permanently, as after a
 * wrong password, gives that code with the kind `invalid`.
 */
export class LockError extends LockstepError<LockErrorCode> {
  override readonly name = 'LockError'

  constructor(code: LockErrorCode, text: string, details: Partial<ErrorDetails> = {}) {
    const { kind = kinds[code], maybeApplied = kind === 'unavailable', cause } = details
    super(code, text, { kind, maybeApplied, cause })
  }
}

/**
 * The error for a failed store request. `problem` says what did not work.
 *
 * @internal
 */
export function storeFailure(problem: string, cause: unknown): LockError {
  if (cause instanceof LockError) return cause
  // Redis repeats the arguments of a command that it does not know, and those of `HELLO` include the password.
  const text = `${problem}: ${messageOf(cause).replace(/, with args beginning with:.*/s, '')}`
  if (cause instanceof LockstepError && cause.code.startsWith('unsupported-')) {
    return new LockError('invalid-option', text, { cause })
  }
  if (cause instanceof LockstepError && cause.kind === 'invalid')
    return permanentFailure(text, cause)
  const remedy = remedyFor(cause)
  if (remedy !== undefined) return permanentFailure(`${text}: ${remedy}`, cause)
  return new LockError('unavailable', text, { cause })
}

/** The error for a permanent failure: the store will reject every request until its setup changes. */
export function permanentFailure(text: string, cause?: unknown): LockError {
  return new LockError('unavailable', text, { kind: 'invalid', cause })
}

/** Whether a store failure is transient, as in a failover. */
export function isOutage(error: unknown): error is LockError {
  return error instanceof LockError && error.kind === 'unavailable'
}

export function closedError(): LockError {
  return new LockError('unavailable', 'these locks are closed: make new ones', { kind: 'closed' })
}
