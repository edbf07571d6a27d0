/** Finds the caller's transaction behind a client, a session of `@lockstep/tx`, or a SQL session. */
import {
  DriverError,
  type MysqlClient,
  mysqlDriver,
  type PostgresClient,
  postgresDriver,
  type SqlClient,
  sqlDriver,
  type SqlRunner,
  type SqlStatements,
} from '@lockstep/drivers'
import { isAutocommitted } from '@lockstep/drivers/internal'
import { LockError, storeFailure } from '../core/lock-error.ts'

/** The session of a transaction of `@lockstep/tx`, which has only the statements of its client. */
export interface TransactionSession {
  query(sql: string): Promise<unknown>
}

/** An object that manages its connection itself, such as a `SqlSession` or a `SqlSessionTemplate`. */
export interface TransactionOwner {
  /** Runs work whose statements belong to the current transaction. Rejects if there is none. */
  withTransaction<Result>(work: (statements: SqlStatements) => Promise<Result>): Promise<Result>
}

/** Runs work in the caller's open transaction, and rejects if there is none. */
export async function inTransactionOf<Result>(
  target: SqlClient | TransactionSession | TransactionOwner,
  work: (database: SqlRunner) => Promise<Result>,
): Promise<Result> {
  if (isOwner(target)) return target.withTransaction((own) => work(sqlDriver(own).direct))
  const known = runnerOf(target)
  if (known !== undefined) return withinSavepoint(known, work)
  // A session does not reveal its dialect. But this statement is the same in all of them, and its reply does.
  const reply = await (target as TransactionSession).query('select 1')
  // AT has no savepoints in MySQL and SQLite, where each statement commits by itself under a global lock.
  if (Array.isArray(reply)) return work(mysqlDriver(checkingStatus(target as MysqlClient)).direct)
  const { command, rows } = Object(reply) as { command?: string; rows?: readonly unknown[] }
  if (command === 'SELECT')
    return withinSavepoint(postgresDriver(target as PostgresClient).direct, work)
  if (rows?.length === 1) {
    const query: SqlStatements['query'] = (...sent) => (target as SqlStatements).query(...sent)
    return work(sqlDriver({ dialect: 'sqlite', query }).direct)
  }
  const text =
    "the database of this session is unknown: give postgresDriver(session), mysqlDriver(session) or { dialect: 'sqlite', query }"
  throw new LockError('invalid-option', text)
}

/** A `PoolClient` or a driver may be extended with a method of that name, but an owner has no `query`. */
function isOwner(target: object): target is TransactionOwner {
  return 'withTransaction' in Object(target) && !('query' in target)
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

const needsTransaction =
  'a fence needs a transaction that is still open, and the connection of this transaction'

async function withinSavepoint<Result>(
  database: SqlRunner,
  work: (database: SqlRunner) => Promise<Result>,
): Promise<Result> {
  const refuse = (error: unknown): never => {
    throw storeFailure(needsTransaction, error)
  }
  await database.query('savepoint lock_fence').catch(refuse)
  const result = await work(database)
  // Without a transaction, or on another connection, there is no such savepoint.
  await database.query('release savepoint lock_fence').catch(refuse)
  return result
}

/** The server's reply to a write says whether a transaction is open. */
function checkingStatus(session: MysqlClient): MysqlClient {
  return {
    async query(sql, values) {
      const reply = await session.query(sql, values)
      if (isAutocommitted(reply)) throw new LockError('unavailable', needsTransaction)
      return reply
    },
  }
}
