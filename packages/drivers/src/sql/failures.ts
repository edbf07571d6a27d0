/** The vendor-independent class of a database error. */
export type SqlFailure =
  /** There is no such table or sequence. */
  | 'missing-table'
  /** There is no such prepared transaction, or its owner is still connected. */
  | 'missing-transaction'
  /** The key, or the object that was to be created, exists already. */
  | 'duplicate'
  /** The transaction has met a deadlock or a serialization failure. It may be retried from its beginning. */
  | 'conflict'
  /** Another connection has locked the SQLite database. The statement changed nothing. */
  | 'busy'
  /** An earlier statement of this transaction failed. */
  | 'failed-transaction'
  /** The server rolled back a prepared XA transaction that had changed nothing. */
  | 'empty-transaction'
  /** A native sequence has reached its end. */
  | 'sequence-exhausted'
  /** A function rejected an argument, such as a transaction ID that has not been assigned. */
  | 'invalid-argument'

/** PostgreSQL's SQLSTATE codes, from appendix A of its manual. */
const ofPostgres: Readonly<Record<string, SqlFailure>> = {
  '22023': 'invalid-argument',
  '2200H': 'sequence-exhausted',
  '23505': 'duplicate',
  '25P02': 'failed-transaction',
  '40001': 'conflict',
  '40P01': 'conflict',
  '42704': 'missing-transaction',
  '42710': 'duplicate',
  '42723': 'duplicate',
  '42P01': 'missing-table',
  '42P06': 'duplicate',
  '42P07': 'duplicate',
}

const ofMysql: Readonly<Record<string, SqlFailure>> = {
  ER_CHECKREAD: 'conflict',
  ER_DUP_ENTRY: 'duplicate',
  ER_DUP_KEYNAME: 'duplicate',
  ER_LOCK_DEADLOCK: 'conflict',
  ER_NO_SUCH_TABLE: 'missing-table',
  ER_TABLE_EXISTS_ERROR: 'duplicate',
  ER_TRG_ALREADY_EXISTS: 'duplicate',
  ER_XA_RBROLLBACK: 'empty-transaction',
  ER_XAER_NOTA: 'missing-transaction',
}

const byCode: ReadonlyMap<unknown, SqlFailure> = new Map(
  Object.entries({ ...ofPostgres, ...ofMysql }),
)

/** SQLITE_BUSY and SQLITE_LOCKED. The upper bits of a code say why. */
const sqliteBusy: ReadonlySet<number> = new Set([5, 6])

/** SQLITE_BUSY_SNAPSHOT: another connection has written since this transaction's first read, so waiting cannot help. */
const sqliteOldSnapshot = 517

/** Classifies an error of `pg`, PGlite, `mysql2` or `node:sqlite`. `undefined` for every other failure. */
export function sqlFailureOf(error: unknown): SqlFailure | undefined {
  const { code, errcode, message } = Object(error) as Readonly<Record<string, unknown>>
  if (errcode === sqliteOldSnapshot) return 'conflict'
  if (typeof errcode === 'number' && sqliteBusy.has(errcode & 0xff)) return 'busy'
  // SQLite has one code for all errors in a statement, and PostgreSQL none for this race in its catalog.
  if (/no such table/.test(String(message))) return 'missing-table'
  if (code === 'XX000' && /tuple concurrently/.test(String(message))) return 'conflict'
  return byCode.get(code)
}

const denials: ReadonlySet<unknown> = new Set([
  '42501',
  'ER_TABLEACCESS_DENIED_ERROR',
  'ER_DBACCESS_DENIED_ERROR',
  'missing-privilege',
])

/** Whether PostgreSQL, MySQL or a driver's `create` refused a statement for a missing privilege on a table or schema. */
export function isPermissionDenied(error: unknown): boolean {
  return denials.has(Reflect.get(Object(error), 'code'))
}

/** Whether PostgreSQL or PgBouncer refused a connection because of a limit. */
export function isTooManyConnections(error: unknown): boolean {
  const { code, message } = Object(error) as Readonly<Record<string, unknown>>
  return code === '53300' || (code === '08P01' && /\bconnections\b/.test(String(message)))
}
