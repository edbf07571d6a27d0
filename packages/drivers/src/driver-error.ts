import { type ErrorKind, LockstepError } from '@lockstep/process/async'

/** The codes of `DriverError`. Errors of a server or its client library are passed through unchanged. */
export type DriverErrorCode =
  /** The object is not a supported client, or lacks a required feature. */
  | 'unsupported-client'
  /** The server is too old, or has a setting under which it can lose a write. */
  | 'unsupported-server'
  /** The server refuses the credentials, or is not trusted. The same request will fail again. */
  | 'refused'
  /** A table or another object is missing, and the role may not create it. */
  | 'missing-privilege'
  /** The database has no such value, as for `NaN` or an invalid date. The statement was not sent. */
  | 'invalid-parameter'
  /** The wait for the only connection timed out. */
  | 'timeout'

const kinds: Readonly<Record<DriverErrorCode, ErrorKind>> = {
  'unsupported-client': 'invalid',
  'unsupported-server': 'invalid',
  refused: 'invalid',
  'missing-privilege': 'invalid',
  'invalid-parameter': 'invalid',
  timeout: 'timeout',
}

/** An error of a driver itself. The message says what to change. */
export class DriverError extends LockstepError<DriverErrorCode> {
  override readonly name = 'DriverError'

  constructor(code: DriverErrorCode, message: string, options?: ErrorOptions) {
    super(code, message, { kind: kinds[code], cause: options?.cause })
  }
}
