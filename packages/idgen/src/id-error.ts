import { isPermissionDenied, isRedisDenial } from '@lockstep/drivers/internal'
import { type ErrorKind, LockstepError, messageOf } from '@lockstep/process/async'

/** Why a generator failed to issue an id. */
export type IdErrorCode =
  /** The clock shows an earlier time than the last id, or a time before the epoch. */
  | 'clock-behind'
  /** The current time unit has no ids left. A later one has more. */
  | 'exhausted'
  /** The current time overflows the layout's timestamp bits. */
  | 'time-exhausted'
  /** The given value is not an id of this kind. */
  | 'not-an-id'
  /** The backing store (a database, Redis or a disk) did not respond. */
  | 'unavailable'
  /** The worker id no longer belongs to this generator. */
  | 'lease-lost'
  /** The store has no sequence of that name. */
  | 'no-such-sequence'
  /** The store lost data: it is behind the ids that it issued to this process. */
  | 'store-behind'
  /** The sequence has reached its end and will never have more ids. */
  | 'sequence-exhausted'
  /** The bits, the tick or the epoch of the layout are not valid, or conflict with an earlier layout. */
  | 'invalid-layout'
  /** An option or an argument is out of its bounds, or the store could lose a write. */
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

/** Every `IdErrorCode`, for example to start a counter for each at 0. */
export const idErrorCodes: readonly IdErrorCode[] = Object.keys(kinds) as IdErrorCode[]

/** Optional details of an `IdError`. */
export interface IdErrorDetails {
  /** The number of milliseconds after which another attempt can succeed. */
  readonly retryAfterMs?: number
  /** The error of the database, the disk or the client library. */
  readonly cause?: unknown
  /** Default: derived from the code. */
  readonly kind?: ErrorKind
}

/**
 * A generator failed to issue an id. `code` says why, and the message says how to fix it. No id was used twice.
 * With `maybeApplied`, the store may have allocated ids or granted a lease, which nobody then uses. A closed
 * generator has the code `unavailable` and the kind `closed`.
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

/** Wraps a failure of a store or its driver. `problem` says what failed. */
export function storeFailure(problem: string, cause: unknown): IdError {
  if (cause instanceof IdError) return cause
  const text = `${problem}: ${messageOf(cause)}`
  if (cause instanceof LockstepError && /^unsupported-|^missing-privilege$/.test(cause.code))
    return new IdError('invalid-option', text, { cause })
  const remedy = remedyFor(cause)
  if (remedy === undefined) return new IdError('unavailable', text, { cause })
  return new IdError('invalid-option', `${text}: ${remedy}`, { cause })
}

/** The remedy if a server has refused its user a request, which no retry changes. */
function remedyFor(error: unknown): string | undefined {
  if (isPermissionDenied(error)) return 'grant the role that right'
  if (!isRedisDenial(error)) return undefined
  return 'allow the Redis user scripts, TIME and its keys, and also INFO, by which a store notices a restart'
}

/** The error of a generator that was closed. */
export function closedError(text: string): IdError {
  return new IdError('unavailable', text, { kind: 'closed' })
}
