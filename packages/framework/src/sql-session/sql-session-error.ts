import { type ErrorKind, LockstepError } from '@lockstep/process/async'

/**
 * The codes of `SqlSessionError`. Errors of the database keep their own class.
 *
 * - `invalid-mapping`: a namespace or a statement is defined wrongly.
 * - `invalid-parameter`: a parameter is missing, or is not an SQL value. Nothing was sent.
 * - `too-many-results`: `selectOne` found several rows.
 * - `read-only`: the session was opened for reading. Nothing was sent.
 * - `rollback-only`: an earlier statement has failed, so the transaction cannot commit. `cause` is its error.
 * - `timed-out`: another session kept a connection or a cache key for too long. Nothing was sent.
 * - `not-serializable`: a cache cannot copy a row.
 * - `cache-failed`: the transaction has committed, but a second-level cache may hold stale rows.
 * - `global-transaction`: the statement cannot be part of the current global transaction. Nothing was sent.
 * - `no-transaction`: `withTransaction` was called outside of a transaction. Nothing was sent.
 * - `closed`: the session is closed.
 */
export type SqlSessionErrorCode =
  | 'invalid-mapping'
  | 'invalid-parameter'
  | 'too-many-results'
  | 'read-only'
  | 'rollback-only'
  | 'timed-out'
  | 'not-serializable'
  | 'cache-failed'
  | 'global-transaction'
  | 'no-transaction'
  | 'closed'

const kinds: Readonly<Record<SqlSessionErrorCode, ErrorKind>> = {
  'invalid-mapping': 'invalid',
  'invalid-parameter': 'invalid',
  'too-many-results': 'conflict',
  'read-only': 'invalid',
  'rollback-only': 'conflict',
  'timed-out': 'timeout',
  'not-serializable': 'invalid',
  'cache-failed': 'unavailable',
  'global-transaction': 'invalid',
  'no-transaction': 'invalid',
  closed: 'closed',
}

/** An error of a session, statement or cache. The message has the remedy. */
export class SqlSessionError extends LockstepError<SqlSessionErrorCode> {
  override readonly name = 'SqlSessionError'

  constructor(code: SqlSessionErrorCode, message: string, options?: ErrorOptions) {
    super(code, message, {
      kind: kinds[code],
      maybeApplied: code === 'cache-failed',
      cause: options?.cause,
    })
  }
}
