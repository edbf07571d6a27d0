import {
  DriverError,
  type MysqlClient,
  mysqlDriver,
  type PostgresClient,
  postgresDriver,
  type SqlClient,
  sqlDriver,
  type SqlRunner,
} from '@lockstep/drivers'
import { LockError } from '../core/lock-error.ts'

/** The session of a transaction of `@lockstep/tx`, which has only the statements of its client. */
export interface TransactionSession {
  query(sql: string): Promise<unknown>
}

/**
 * Sets a savepoint in the caller's transaction, and returns a runner for further statements in it.
 *
 * A session does not reveal its dialect. But this statement is the same in all of them, and its reply does.
 */
export async function savepointIn(
  connection: SqlClient | TransactionSession,
  name: string,
): Promise<SqlRunner> {
  const known = runnerOf(connection)
  const reply: unknown = await (known ?? (connection as TransactionSession)).query(
    `savepoint ${name}`,
  )
  if (known !== undefined) return known
  if (Array.isArray(reply)) return mysqlDriver(prepared(connection as MysqlClient)).direct
  if (Reflect.get(Object(reply), 'command') === 'SAVEPOINT') {
    return postgresDriver(connection as PostgresClient).direct
  }
  const text =
    "the database of this session is unknown: give postgresDriver(session), mysqlDriver(session) or { dialect: 'sqlite', query }"
  throw new LockError('invalid-option', text)
}

/** `undefined` for a session. */
function runnerOf(connection: SqlClient | TransactionSession): SqlRunner | undefined {
  try {
    return sqlDriver(connection as SqlClient).direct
  } catch (error) {
    if (error instanceof DriverError && 'query' in Object(connection)) return undefined
    throw error
  }
}

/** A session cannot tell how its client escapes values, so they are sent as parameters. */
function prepared(session: MysqlClient): MysqlClient {
  return {
    query: (sql, values = []) =>
      (values.length > 0 ? session.execute?.(sql, values) : undefined) ??
      session.query(sql, values),
  }
}
