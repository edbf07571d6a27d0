import type { SqlClient, SqlResult, TextRow } from '@lockstep/drivers'
import { DurableSql, withCallerReserve } from '@lockstep/drivers/internal'
import { type Milliseconds, systemClock } from '@lockstep/process'
import { option, type OptionRules, withDeadline } from '@lockstep/process/async'
import { storeDeadline } from '../deadline.ts'

/**
 * Options shared by the SQL stores. In MariaDB and from MySQL 8, their updates use a strict `sql_mode`, so an
 * overflow is an error.
 */
export interface SqlStoreOptions {
  readonly database: SqlClient
  /**
   * True refuses a database in which a crash could lose a write and cause duplicate ids, and false accepts it. By
   * default it causes one warning. Only false accepts a single connection that is in a transaction.
   *
   * The risks include unlogged and temporary tables and sequences, `CYCLE`, engines without transactions, SQLite's
   * `journal_mode = off`, and `sync_binlog = 0` with a binary log. Partitions, attached SQLite files and a view's
   * tables are checked too, so the role must see those. SQLite is in a transaction while you iterate over a write's
   * result.
   */
  readonly checksServer?: boolean
}

export const sqlStoreRules: OptionRules<SqlStoreOptions> = {
  database: option.required(option.any),
  checksServer: option.flag,
}

/** The database of a store. Its caller may be in a transaction, and others like it may hold the whole pool. */
export function storeDatabase(
  { database, checksServer }: SqlStoreOptions,
  table: string,
): DurableSql {
  return new DurableSql(withCallerReserve(database), { checksServer, table })
}

/** Without a timeout, a row lock, an exhausted pool or a dead connection could block forever. */
const statementMsMax: Milliseconds = 60_000

/** The table option for MySQL, whose default engine may lose writes in a crash. */
export const crashSafe = 'engine InnoDB'

/** MySQL's type of a name column. Names that differ only in case or accents differ, as in the other databases. */
export const mysqlNameType = 'varchar(128) character set utf8mb4 collate utf8mb4_bin'

/**
 * Without a strict `sql_mode`, a column that is too small saturates at its maximum, and the same ids repeat
 * forever. MariaDB reads the first comment, and MySQL the second.
 */
const strictUpdate = `/*M! set statement sql_mode = 'STRICT_ALL_TABLES' for */
  update /*+ SET_VAR(sql_mode = 'STRICT_ALL_TABLES') */ `

/**
 * Runs a statement whose changes are durable once it resolves.
 *
 * @throws {IdError} `unavailable` if it takes too long.
 */
export function runStatement(
  database: DurableSql,
  sql: string,
  values: readonly string[],
): Promise<SqlResult<TextRow>> {
  const isMysql = database.dialect === 'mysql'
  return withStatementTimeout(
    database.query(isMysql ? sql.replace(/^update /, strictUpdate) : sql, values),
  )
}

/** @throws {IdError} `unavailable` if the database takes too long. */
export function withStatementTimeout<Result>(pending: Promise<Result>): Promise<Result> {
  const deadline = storeDeadline(systemClock, statementMsMax, 'the database did not answer')
  return withDeadline(pending, deadline)
}

/** Whether a statement changed a row, by its `returning` clause or its row count. */
export const hasChanged = ({ rows, changed }: SqlResult): boolean => rows.length + changed > 0
