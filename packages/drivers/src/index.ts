export { DriverError, type DriverErrorCode } from './driver-error.ts'
export { type SqlFailure, sqlFailureOf } from './sql/failures.ts'
export {
  type MysqlClient,
  type MysqlConnection,
  mysqlDriver,
  type MysqlPool,
} from './sql/mysql.ts'
export type { PgliteClient } from './sql/pglite.ts'
export type {
  Row,
  SqlConnection,
  SqlDialect,
  SqlDriver,
  SqlResult,
  SqlRunner,
  SqlStatements,
  SqlValue,
  TextRow,
} from './sql/port.ts'
export {
  type PostgresClient,
  postgresDriver,
  postgresLiteral,
  type PostgresPool,
  type PostgresPoolClient,
  type PostgresResult,
} from './sql/postgres.ts'
export { type SqlClient, sqlDriver } from './sql/sql-driver.ts'
export { type SqliteClient, sqliteDriver, type SqliteOptions } from './sql/sqlite.ts'
export type { SqlProduct, SqlServer, SqlVersions } from './sql/versions.ts'
