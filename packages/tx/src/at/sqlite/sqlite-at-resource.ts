import type { SqlDriver, SqliteClient } from '@lockstep/drivers'
import { transactionsOf } from '../../local/transactions-of.ts'
import type { SqlDatabase } from '../../local/port.ts'
import type { SqliteSession } from '../../local/sqlite/sqlite-transactions.ts'
import { AutocommitResource } from '../autocommit/autocommit-resource.ts'
import type { Execute } from '../autocommit/engine.ts'
import type { AtOptions } from '../../local/lock-wait.ts'
import { sqliteEngine } from './sqlite-engine.ts'

/**
 * An SQLite database that commits each statement immediately, and can undo it later (AT). `enable` sets up
 * the database, and `resolve` completes a rollback that found a dirty write.
 *
 * Its sessions understand `SELECT … FOR UPDATE` on one table, although SQLite itself does not. A row's image takes
 * twice its size, and at most 32 MiB. The database must have no virtual, temporary or attached tables. Its
 * connection gets `recursive_triggers`.
 */
export function sqliteAtResource(
  database: SqliteClient | SqlDriver | SqlDatabase<SqliteSession>,
  options: AtOptions = {},
): AutocommitResource<SqliteSession> {
  return new AutocommitResource(
    transactionsOf<SqliteSession>(database),
    sqliteEngine(),
    sessionOf,
    options,
  )
}

function sessionOf(execute: Execute<SqliteSession>): SqliteSession {
  return {
    query: (sql, values) =>
      execute(sql, values, (local, text, given) => local.query(text, given as typeof values)),
  }
}
