import { type ErrorKind, LockstepError, messageOf } from '@lockstep/process/async'

/** Why a generator gave no id. */
export type IdErrorCode =
  /** The clock shows an earlier time than the last id, or a time before the epoch. */
  | 'clock-behind'
  /** All ids of this moment are taken. There are more in a later moment. */
  | 'exhausted'
  /** The current time is too late for the bits of the layout. */
  | 'time-exhausted'
  /** The given value is not an id of this kind. */
  | 'not-an-id'
  /** The source of the ids did not answer: a database, Redis or a disk. */
  | 'unavailable'
  /** The worker id no longer belongs to this generator. */
  | 'lease-lost'
  /** The source of the ids has no sequence of that name. */
  | 'no-such-sequence'
  /** The source of the ids is behind the ids that it gave this process. It lost data. */
  | 'store-behind'
  /** The sequence has reached its end and will never have more ids. */
  | 'sequence-exhausted'
  /** The bits, the tick or the epoch of the layout are not valid. */
  | 'invalid-layout'
  /** An option or an argument is out of its bounds. */
  | 'invalid-option'

const kinds: Readonly<Record<IdErrorCode, ErrorKind>> = {
  'clock-behind': 'unavailable',
  exhausted: 'exhausted',
  'time-exhausted': 'exhausted',
  'not-an-id': 'invalid',
  unavailable: 'unavailable',
  'lease-lost': 'lost',
  'no-such-sequence': 'not-found',
  'store-behind': 'corrupt',
  'sequence-exhausted': 'exhausted',
  'invalid-layout': 'invalid',
  'invalid-option': 'invalid',
}

/** More facts about an error, besides its code and its text. */
export interface IdErrorDetails {
  /** The number of milliseconds after which another attempt can succeed. */
  readonly retryAfterMs?: number
  /** The error of the database, the disk or the client library. */
  readonly cause?: unknown
  /** Default: the usual kind of the code. */
  readonly kind?: ErrorKind
}

/**
 * A generator gave no id. `code` says why, and the text says how to fix it. No id was used twice.
 * With `maybeApplied`, the store may have counted ids or granted a lease, which nobody then uses.
 */
export class IdError extends LockstepError<IdErrorCode> {
  override readonly name = 'IdError'
  /** The number of milliseconds after which another attempt can succeed, if known. */
  readonly retryAfterMs: number | undefined

  constructor(code: IdErrorCode, text: string, details: IdErrorDetails = {}) {
    const { kind = kinds[code], cause, retryAfterMs } = details
    super(code, text, { kind, cause, maybeApplied: code === 'unavailable' && kind !== 'closed' })
    this.retryAfterMs = retryAfterMs
  }
}

/** The error for a request that a store or its driver has failed. `problem` says what did not work. */
export function storeFailure(problem: string, cause: unknown): IdError {
  if (cause instanceof IdError) return cause
  const isSetup = cause instanceof LockstepError && cause.code.startsWith('unsupported-')
  const text = `${problem}: ${messageOf(cause)}`
  return new IdError(isSetup ? 'invalid-option' : 'unavailable', text, { cause })
}

/** The error of a generator that was closed. */
export function closedError(text: string): IdError {
  return new IdError('unavailable', text, { kind: 'closed' })
}
