import { type ErrorKind, LockstepError } from '@lockstep/process/async'

/** Why a driver refused. The errors of a server or of its client library are passed on as they are. */
export type DriverErrorCode =
  /** The object is not a client that Lockstep knows, or cannot do what was asked of it. */
  | 'unsupported-client'
  /** The server is too old, or has a setting under which it can lose a write. */
  | 'unsupported-server'
  /** The server refuses the credentials, or is not trusted. The same request will fail again. */
  | 'refused'
  /** Others kept the only connection for too long. */
  | 'timeout'

const kinds: Readonly<Record<DriverErrorCode, ErrorKind>> = {
  'unsupported-client': 'invalid',
  'unsupported-server': 'invalid',
  refused: 'invalid',
  timeout: 'timeout',
}

/** An error of a driver itself. The message says what to change. */
export class DriverError extends LockstepError<DriverErrorCode> {
  override readonly name = 'DriverError'

  constructor(code: DriverErrorCode, message: string) {
    super(code, message, { kind: kinds[code] })
  }
}
