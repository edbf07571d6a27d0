import type { SqlClient, SqlResult, TextRow } from '@lockstep/drivers'
import type { DurableSql } from '@lockstep/drivers/internal'
import { type Milliseconds, systemClock } from '@lockstep/process'
import { option, type OptionRules, withDeadline } from '@lockstep/process/async'
import { storeDeadline } from '../deadline.ts'

/** Says which database a store uses. */
export interface SqlStoreOptions {
  readonly database: SqlClient
  /**
   * Whether a database is refused if a crash or a rollback could take back a write, which would repeat ids.
   * Default: true.
   */
  readonly checksServer?: boolean
}

export const sqlStoreRules: OptionRules<SqlStoreOptions> = {
  database: option.required(option.any),
  checksServer: option.flag,
}

/** A row can stay locked, a pool empty, or a connection silent for ever. */
const statementMsMax: Milliseconds = 60_000

/** The end of a `create table` in MySQL, whose default engine may be one that a crash sets back. */
export const crashSafe = 'engine InnoDB'

/**
 * Without a strict `sql_mode`, a column that is too small keeps its highest value, and the same ids come for ever.
 * MariaDB reads the first comment, and MySQL the second.
 */
const strictUpdate = `/*M! set statement sql_mode = 'STRICT_ALL_TABLES' for */
  update /*+ SET_VAR(sql_mode = 'STRICT_ALL_TABLES') */ `

/** The codes of PostgreSQL and MySQL for a missing privilege. */
const mayNotCreate: ReadonlySet<unknown> = new Set(['42501', 'ER_TABLEACCESS_DENIED_ERROR'])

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
  return inTime(database.query(isMysql ? sql.replace(/^update /, strictUpdate) : sql, values))
}

/** @throws {IdError} `unavailable` if the database takes too long. */
export function inTime<Result>(asked: Promise<Result>): Promise<Result> {
  const deadline = storeDeadline(systemClock, statementMsMax, 'the database did not answer')
  return withDeadline(asked, deadline)
}

/** Creates a table if it is missing. A server refuses `if not exists` to a role that may create none. */
export async function ensureTable(database: DurableSql, sql: string): Promise<void> {
  try {
    await database.create(sql)
  } catch (error) {
    if (!mayNotCreate.has(Reflect.get(Object(error), 'code'))) throw error
    await runStatement(database, `select 1 from ${database.table} where 1 = 0`, []).catch(() => {
      throw error
    })
  }
}
