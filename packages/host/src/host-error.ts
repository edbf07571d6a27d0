import { Refusal } from '@lockstep/process'
import { type ErrorKind, LockstepError } from '@lockstep/process/async'

/** The machine-readable cause of a `HostError`. */
export type HostErrorCode =
  /** The write-ahead log or a snapshot is corrupt in a way that a crash cannot cause. */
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
  /** The node would listen on a non-loopback address without requiring a secret or a certificate. */
  | 'no-secret'
  /** A limit or another option is out of range, of the wrong type, or misspelt. */
  | 'bad-limit'
  /** The given shapes are not valid. */
  | 'bad-shapes'
  /** The other side refused the connection or the request, and said why. */
  | 'refused'
  /** No node responded at that address, or the connection broke. A request may or may not have been executed. */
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

/** An error of the live runtime. After a disk failure, a write may or may not be in the log. */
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
 * The refusal with which a process stopped its node, at startup or later; `undefined` for any other failure.
 * A restart does not help after a refusal.
 */
export function refusalIn(failure: unknown): Refusal | undefined {
  const thrown = failure instanceof HostError ? failure.cause : failure
  return thrown instanceof Refusal ? thrown : undefined
}

/** The error for an option that `checkOptions` rejects. */
export function badLimit(message: string): HostError {
  return new HostError('bad-limit', message)
}

/**
 * The data on disk is corrupt.
 *
 * A node that started from it could lose acknowledged entries, or resurrect deleted ones.
 */
export class CorruptLogError extends HostError {
  override readonly name: string = 'CorruptLogError'
  readonly file: string
  /** The byte offset of the damaged header or frame; 0 if the fault concerns the file as a whole. */
  readonly offset: number
  readonly found: string

  constructor(file: string, offset: number | undefined, found: string) {
    const where = offset === undefined ? '' : ` at byte ${offset}`
    super(
      'wal-corrupt',
      `${file} is damaged${where}: ${found}. A crash cannot cause this, so the node does not start. Move its directory aside, and restart the node empty, without bootstrapping: the other nodes send it their data. A node that has no others needs a backup. Never start a member from an older copy of its directory, which lacks its later votes.`,
    )
    this.file = file
    this.offset = offset ?? 0
    this.found = found
  }
}

/** The error for an entry or a snapshot that is not plain data. This is a bug in the process; the disk is fine. */
export function notPlain(error: unknown): HostError {
  const text = 'the process wrote an entry or a snapshot that is not plain data'
  return new HostError('step-failed', text, { cause: error })
}
