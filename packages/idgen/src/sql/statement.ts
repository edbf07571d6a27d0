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
 * Runs a statement whose changes are durable once it resolves.
 *
 * @throws {IdError} `unavailable` if it takes too long.
 */
export function runStatement(
  database: DurableSql,
  sql: string,
  values: readonly string[],
): Promise<SqlResult<TextRow>> {
  const deadline = storeDeadline(systemClock, statementMsMax, 'the database did not answer')
  return withDeadline(database.query(sql, values), deadline)
}
