import type { DataSource, Row, SqlValue } from '../data-source.ts'
import type { WaitOptions } from '../key-locks.ts'
import { singleConnection } from './single-connection.ts'

/** The functions of a `PGlite` that sessions use. */
export interface PgliteDatabase {
  query(
    sql: string,
    values: SqlValue[],
  ): Promise<{ readonly rows: readonly Row[]; readonly affectedRows?: number }>
}

/** Lets sessions use a PGlite, one transaction after the other. */
export function pgliteSource(database: PgliteDatabase, options: WaitOptions = {}): DataSource {
  return {
    placeholder: (position) => `$${position}`,
    connect: singleConnection(async (sql, values) => {
      const { rows, affectedRows = 0 } = await database.query(sql, [...values])
      return { rows, rowCount: affectedRows }
    }, options),
  }
}
