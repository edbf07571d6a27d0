/** Names of earlier releases. Their tags say what to use instead. */
import type * as drivers from '@lockstep/drivers'
import { mysqlDriver, postgresDriver, sqliteDriver } from '@lockstep/drivers'
import { type DataSource, type Row, sourceOf, type SqlValue } from './data-source.ts'
import type { WaitOptions } from './key-locks.ts'

const unlimited: WaitOptions = { timeoutMs: Number.POSITIVE_INFINITY }

/** @deprecated Use `PostgresPool` of `@lockstep/drivers`. */
export interface PostgresPool {
  connect(): Promise<{
    query(
      sql: string,
      values: SqlValue[],
    ): Promise<{ readonly rows: readonly Row[]; readonly rowCount: number | null }>
    release(destroy: boolean): void
    on(event: 'error', listener: () => void): unknown
    off(event: 'error', listener: () => void): unknown
  }>
}

/** @deprecated Give the pool itself as `dataSource`. */
export function postgresSource(pool: PostgresPool): DataSource {
  return sourceOf(postgresDriver(pool as drivers.PostgresPool), unlimited)
}

type MysqlReply = Promise<readonly [result: unknown, ...rest: unknown[]]>

/** @deprecated Use `MysqlPool` of `@lockstep/drivers`. */
export interface MysqlPool {
  getConnection(): Promise<{
    query(sql: string): MysqlReply
    execute(sql: string, values: SqlValue[]): MysqlReply
    release(): void
    destroy(): void
  }>
}

/** @deprecated Give the pool itself as `dataSource`. */
export function mysqlSource(pool: MysqlPool): DataSource {
  return sourceOf(mysqlDriver(pool), unlimited)
}

/** @deprecated Use `PgliteClient` of `@lockstep/drivers`. */
export interface PgliteDatabase {
  query(
    sql: string,
    values: SqlValue[],
  ): Promise<{ readonly rows: readonly Row[]; readonly affectedRows?: number }>
}

/** @deprecated Give the PGlite itself as `dataSource`, and the options beside it. */
export function pgliteSource(database: PgliteDatabase, options: WaitOptions = {}): DataSource {
  const query: PgliteDatabase['query'] = (sql, values) => database.query(sql, values)
  const exec = async (sql: string): Promise<unknown[]> => [await query(sql, [])]
  const client = 'exec' in database ? database : { query, exec }
  return sourceOf(postgresDriver(client as drivers.PgliteClient), options)
}

/** @deprecated Use `SqliteClient` of `@lockstep/drivers`. */
export interface SqliteDatabase {
  prepare(sql: string): { all(...values: Exclude<SqlValue, boolean | Date>[]): readonly Row[] }
}

/** @deprecated Give the database itself as `dataSource`, and the options beside it. */
export function sqliteSource(database: SqliteDatabase, options: WaitOptions = {}): DataSource {
  return sourceOf(sqliteDriver(database), options)
}
