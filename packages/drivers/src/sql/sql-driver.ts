import { DriverError } from '../driver-error.ts'
import { hasMethods } from '../methods.ts'
import { statementsOnly } from './adapter.ts'
import { driverFor } from './common-driver.ts'
import { type MysqlCallbackPool, type MysqlClient, mysqlDriver, type MysqlPool } from './mysql.ts'
import type { PgliteClient } from './pglite.ts'
import type { SqlDriver, SqlStatements } from './port.ts'
import { type PostgresClient, postgresDriver, type PostgresPool } from './postgres.ts'
import { type SqliteClient, sqliteDriver } from './sqlite.ts'
import { asText } from './text-rows.ts'

/** A database argument: a driver, or the application's existing client. */
export type SqlClient =
  | SqlStatements
  | PostgresPool
  | PostgresClient
  | PgliteClient
  | MysqlPool
  | MysqlCallbackPool
  | MysqlClient
  | SqliteClient

const dialects: ReadonlySet<unknown> = new Set(['postgres', 'mysql', 'sqlite'])

/**
 * The driver for a client of `pg`, `mysql2`, `node:sqlite` or PGlite. The same client always gets the same
 * driver, and a driver is returned as it is.
 *
 * @throws {DriverError} `unsupported-client`.
 */
export function sqlDriver(client: SqlClient): SqlDriver {
  const has = (...methods: readonly string[]): boolean => hasMethods(client, ...methods)
  if (has('query') && dialects.has((client as SqlStatements).dialect)) {
    return has('connect', 'require') ? (client as SqlDriver) : ofStatements(client as SqlStatements)
  }
  if (has('getConnection') || has('query', 'escapeId')) return mysqlDriver(client as MysqlClient)
  const isPostgres =
    has('query', 'exec') || has('query', 'escapeLiteral') || has('query', 'connect')
  if (isPostgres) return postgresDriver(client as PostgresClient)
  if (has('prepare')) return sqliteDriver(client as SqliteClient)
  if (has('reserve', 'unsafe') || has('$transaction')) {
    const text = `${has('reserve') ? 'postgres.js' : 'Prisma'} cannot share its connections with Lockstep. Give a Pool of pg or mysql2 for the same database. Statements of the other client then take no part in Lockstep's transactions`
    throw new DriverError('unsupported-client', text)
  }
  const text =
    'this is not a database that Lockstep knows. Give a Pool or Client of pg, a pool or connection of mysql2, a DatabaseSync of node:sqlite, a PGlite, or an object with dialect and query()'
  throw new DriverError('unsupported-client', text)
}

function ofStatements(statements: SqlStatements): SqlDriver {
  return driverFor(statements, () =>
    statementsOnly({
      dialect: statements.dialect,
      query: async (sql, values) => asText(await statements.query(sql, values)),
      execute: (sql, values) => statements.query(sql, values as readonly string[] | undefined),
    }),
  )
}
