import { LockstepError } from './errors.ts'

/** A serialization failure, a deadlock, and a row under a global lock of AT. */
const postgresCodes: ReadonlySet<unknown> = new Set(['40001', '40P01', 'LS001'])
const mysqlCodes: ReadonlySet<unknown> = new Set([
  'ER_CHECKREAD',
  'ER_LOCK_DEADLOCK',
  'ER_XA_RBDEADLOCK',
])
/** SQLITE_BUSY_SNAPSHOT. */
const sqliteOldSnapshot = 517
const causesMax = 16

type Fields = Readonly<Record<string, unknown>>

/**
 * Whether a transaction failed only because of a concurrent one, so that it may succeed if it is rolled back and
 * run again. That is a deadlock, a serialization failure, `row-locked` or a conflict at a lock's fence, also in a
 * called service.
 *
 * It is false for an unknown outcome, and for an error of the application, whatever its `cause`. The kind `conflict`
 * is wider: it includes a refusal such as 'sold out', which would only happen again.
 */
export function isRetryableConflict(error: unknown): boolean {
  let at = error
  for (let depth = 0; depth < causesMax && at instanceof Error; depth++) {
    if (at instanceof LockstepError && at.maybeApplied) return false
    const wrapped = wrappedBy(Object(at))
    if (wrapped === undefined) return isConflict(Object(at))
    at = wrapped
  }
  return false
}

/** The error that a library only passes on. Sequelize's errors have `sql`, and Drizzle's have `params`. */
function wrappedBy(error: Fields): unknown {
  const { code, cause, original } = error
  if (error instanceof LockstepError)
    return code === 'rolled-back' || code === 'rollback-only' || isOfFence(error)
      ? cause
      : undefined
  if ('sql' in error) return original
  return 'query' in error && 'params' in error ? cause : undefined
}

function isConflict(error: Fields): boolean {
  const { code, errcode, severity, isRetryable } = error
  if (error instanceof LockstepError)
    return code === 'row-locked' || isRetryable === true || isOfFence(error)
  // Applications number their own errors too, but only PostgreSQL's have a severity.
  if (postgresCodes.has(code)) return severity !== undefined
  return mysqlCodes.has(code) || (code === 'ERR_SQLITE_ERROR' && errcode === sqliteOldSnapshot)
}

function isOfFence({ name, kind }: LockstepError): boolean {
  return name === 'LockError' && kind === 'conflict'
}
