import {
  type ErrorDetails,
  type ErrorKind,
  LockstepError,
  messageOf,
} from '@lockstep/process/async'

/** Why a lock was not given, or cannot be used. */
export type LockErrorCode =
  /** Others held the lock for as long as the caller was willing to wait. */
  | 'timeout'
  /** The store did not answer, or refused. The lock may be taken until its time is over. */
  | 'unavailable'
  /** The lock was held and does not belong to its holder any more. */
  | 'lost'
  /** An option or an argument is out of its bounds. */
  | 'invalid-option'

const kinds: Readonly<Record<LockErrorCode, ErrorKind>> = {
  timeout: 'timeout',
  unavailable: 'unavailable',
  lost: 'lost',
  'invalid-option': 'invalid',
}

/**
 * A lock was not given, or was lost. `code` says why, and the text says what to do. Locks that were closed
 * have the code `unavailable` and the kind `closed`.
 */
export class LockError extends LockstepError<LockErrorCode> {
  override readonly name = 'LockError'

  constructor(code: LockErrorCode, text: string, details: Partial<ErrorDetails> = {}) {
    const { kind = kinds[code], maybeApplied = kind === 'unavailable', cause } = details
    super(code, text, { kind, maybeApplied, cause })
  }
}

/** The error for a request that a store or its driver has failed. `problem` says what did not work. */
export function storeFailure(problem: string, cause: unknown): LockError {
  if (cause instanceof LockError) return cause
  const isSetup = cause instanceof LockstepError && cause.code.startsWith('unsupported-')
  const text = `${problem}: ${messageOf(cause)}`
  return new LockError(isSetup ? 'invalid-option' : 'unavailable', text, { cause })
}

/** The error of locks that were closed. */
export function closedError(): LockError {
  return new LockError('unavailable', 'these locks are closed: make new ones', { kind: 'closed' })
}
