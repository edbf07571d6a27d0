/** An error category that tells a caller how to react. All packages share them; `code` has the detail. */
export type ErrorKind =
  /** An option, an argument or the setup is wrong. The same call will fail again. */
  | 'invalid'
  /** The time allowed for the call ran out. */
  | 'timeout'
  /** A server or a disk failed, or could not be reached. A later call may succeed. */
  | 'unavailable'
  /** A queue, a quota or a sequence is full. */
  | 'exhausted'
  /** The call conflicts with another caller or the current state. `isRetryableConflict` tells them apart. */
  | 'conflict'
  /** The requested object does not exist. */
  | 'not-found'
  /** A lock, a lease or a session no longer belongs to the caller. */
  | 'lost'
  /** The object was closed, or the transaction has ended. */
  | 'closed'
  /** Stored data is damaged or inconsistent, and needs an operator. */
  | 'corrupt'

/** All kinds, for a schema of a message that carries one. */
export const errorKinds: readonly ErrorKind[] = [
  'invalid',
  'timeout',
  'unavailable',
  'exhausted',
  'conflict',
  'not-found',
  'lost',
  'closed',
  'corrupt',
]

/** The fields of an error besides its code and message. */
export interface ErrorDetails {
  readonly kind: ErrorKind
  /** Default: false. */
  readonly maybeApplied?: boolean | undefined
  readonly cause?: unknown
}

/** The same symbol in every copy of this package. */
const brand: symbol = Symbol.for('lockstep.error')

/**
 * The base of every error that Lockstep's libraries throw.
 *
 * @example
 * if (error instanceof LockstepError && error.kind === 'timeout' && !error.maybeApplied) retry()
 */
export class LockstepError<Code extends string = string> extends Error {
  /** The exact reason, in the terms of the package that threw the error. */
  readonly code: Code
  readonly kind: ErrorKind
  /** Whether the failed operation may have taken effect, or may still do so. */
  readonly maybeApplied: boolean

  constructor(code: Code, message: string, { kind, maybeApplied = false, cause }: ErrorDetails) {
    super(message, cause === undefined ? {} : { cause })
    this.code = code
    this.kind = kind
    this.maybeApplied = maybeApplied
  }

  /** Also true for an `InvalidOptionError`, and for errors from another installed copy of this package. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    if (this !== LockstepError) return super[Symbol.hasInstance](value)
    return typeof value === 'object' && value !== null && brand in value
  }
}

/** An option is not valid. This is a `RangeError`, and it counts as a `LockstepError` too. */
export class InvalidOptionError extends RangeError implements LockstepError<'invalid-option'> {
  readonly code = 'invalid-option'
  readonly kind = 'invalid'
  readonly maybeApplied = false
}

for (const { prototype } of [LockstepError, InvalidOptionError]) {
  Object.defineProperty(prototype, brand, { value: true })
}

/** The message of anything that was thrown. */
export function messageOf(error: unknown): string {
  if (!(error instanceof Error)) return textOf(error)
  // Node reports a failed connection to a name with several addresses without a message of its own.
  if (error.message === '' && error instanceof AggregateError) {
    return error.errors.map(textOf).join('; ')
  }
  return error.message
}

function textOf(value: unknown): string {
  try {
    return value instanceof Error ? value.message : String(value)
  } catch {
    return Object.prototype.toString.call(value)
  }
}
