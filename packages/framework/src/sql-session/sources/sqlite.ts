import type { DataSource, Row, SqlValue } from '../data-source.ts'
import type { WaitOptions } from '../key-locks.ts'
import { singleConnection } from './single-connection.ts'

type SqliteValue = Exclude<SqlValue, boolean | Date>

/** The functions of a `DatabaseSync` of `node:sqlite` that sessions use. */
export interface SqliteDatabase {
  prepare(sql: string): { all(...values: SqliteValue[]): readonly Row[] }
}

/**
 * Lets sessions use an SQLite database, one transaction after the other.
 *
 * A boolean is sent as 0 or 1, and a date as its ISO text.
 */
export function sqliteSource(database: SqliteDatabase, options: WaitOptions = {}): DataSource {
  const changes = database.prepare('select changes() as count')
  return {
    placeholder: () => '?',
    connect: singleConnection(async (sql, values) => {
      const rows = database.prepare(sql).all(...values.map(sqliteValueOf))
      return { rows, rowCount: Number(changes.all()[0]?.['count']) }
    }, options),
  }
}

function sqliteValueOf(value: SqlValue): SqliteValue {
  if (value instanceof Date) return value.toISOString()
  return typeof value === 'boolean' ? Number(value) : value
}
