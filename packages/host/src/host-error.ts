import { Refusal } from '@lockstep/process'
import { type ErrorKind, LockstepError } from '@lockstep/process/async'

/** The reason for a `HostError`, for programs. The message explains the error to people. */
export type HostErrorCode =
  /** The write-ahead log or a snapshot is damaged in a way that a crash cannot cause. */
  | 'wal-corrupt'
  /** Another version of Lockstep wrote the log, in a format that this version cannot read. */
  | 'wal-format'
  /** Another process uses the directory. */
  | 'directory-locked'
  | 'disk-full'
  /** A write, a sync or another disk operation failed. */
  | 'disk-failed'
  /**
   * The process threw in a step, or wrote something that is not plain data. This is a bug in its
   * code, unless the `cause` is a `Refusal`: then the process refused to start.
   */
  | 'step-failed'
  | 'port-taken'
  /** A given address is neither `host:port` nor a WebSocket URL. */
  | 'bad-address'
  /** The given secret is not valid. */
  | 'bad-secret'
  /** The given certificates cannot be used. */
  | 'bad-tls'
  /** The node would listen beyond this machine, and asks for neither a secret nor a certificate. */
  | 'no-secret'
  /** A limit or another option is out of range, of the wrong type, or misspelt. */
  | 'bad-limit'
  /** The given shapes are not valid. */
  | 'bad-shapes'
  /** The other side refused the connection or the request, and said why. */
  | 'refused'
  /**
   * No node answered at that address, or the connection broke. A request may have been carried out
   * or not.
   */
  | 'unreachable'

const kinds: Readonly<Record<HostErrorCode, ErrorKind>> = {
  'wal-corrupt': 'corrupt',
  'wal-format': 'invalid',
  'directory-locked': 'conflict',
  'disk-full': 'exhausted',
  'disk-failed': 'unavailable',
  'step-failed': 'invalid',
  'port-taken': 'conflict',
  'bad-address': 'invalid',
  'bad-secret': 'invalid',
  'bad-tls': 'invalid',
  'no-secret': 'invalid',
  'bad-limit': 'invalid',
  'bad-shapes': 'invalid',
  refused: 'invalid',
  unreachable: 'unavailable',
}

/** An error of the live world. After a failure of the disk, a write may or may not be in the log. */
export class HostError extends LockstepError<HostErrorCode> {
  override readonly name: string = 'HostError'

  constructor(
    code: HostErrorCode,
    message: string,
    options: ErrorOptions & { readonly maybeApplied?: boolean } = {},
  ) {
    const { cause, maybeApplied = code === 'disk-full' || code === 'disk-failed' } = options
    super(code, message, { kind: kinds[code], maybeApplied, cause })
  }
}

/**
 * The refusal with which a process ended its node, at its start or later; `undefined` for any other
 * failure. A restart does not help after a refusal.
 */
export function refusalIn(failure: unknown): Refusal | undefined {
  const thrown = failure instanceof HostError ? failure.cause : failure
  return thrown instanceof Refusal ? thrown : undefined
}

/** Makes the error for an option that `checkOptions` refuses. */
export function badLimit(message: string): HostError {
  return new HostError('bad-limit', message)
}

/**
 * The disk holds damaged data.
 *
 * A node that started from this disk could lose entries that it promised to keep. It could also
 * bring deleted entries back.
 */
export class CorruptLogError extends HostError {
  override readonly name: string = 'CorruptLogError'
  readonly file: string
  /** The place of the damage, in bytes from the start of the file. */
  readonly offset: number
  readonly found: string

  constructor(file: string, offset: number, found: string) {
    super(
      'wal-corrupt',
      `${file} is damaged at byte ${offset}: ${found}. A crash cannot cause this, so the node does not start. Restore the directory from a backup, or delete it and let the node rejoin as a new one.`,
    )
    this.file = file
    this.offset = offset
    this.found = found
  }
}

/**
 * Makes the error for an entry or a snapshot that is not plain data. This is a bug in the process;
 * the disk is fine.
 */
export function notPlain(error: unknown): HostError {
  const text = 'the process wrote an entry or a snapshot that is not plain data'
  return new HostError('step-failed', text, { cause: error })
}
