/** Names of earlier releases. Their tags say what to use instead. */
import type { Row, SqlDriver } from '@lockstep/drivers'
import { mysqlAtResource } from './at/mysql/mysql-at-resource.ts'
import { driverOf } from './local/client-checks.ts'
import type { MysqlConnection } from './local/mysql/mysql-session.ts'
import { MysqlTransactions } from './local/mysql/mysql-transactions.ts'
import type { PostgresConnection, PostgresResult } from './local/postgres/postgres-client.ts'
import { PostgresTransactions } from './local/postgres/postgres-transactions.ts'
import { SqliteTransactions } from './local/sqlite/sqlite-transactions.ts'

/** @deprecated Use `PostgresPool` of `@lockstep/drivers`. */
export interface PostgresPool<Connection extends PostgresConnection = PostgresConnection> {
  readonly options?: { readonly max?: number | undefined }
  connect(): Promise<Connection>
  connect(callback: never): void
  query(sql: string, values?: string[]): Promise<PostgresResult>
}

/** @deprecated Use `MysqlPool` of `@lockstep/drivers`. */
export interface MysqlPool<Connection extends MysqlConnection = MysqlConnection> {
  getConnection(): Promise<Connection>
}

/** @deprecated Use `PgliteClient` of `@lockstep/drivers`. */
export interface PgliteClient {
  query(sql: string, values: string[]): Promise<{ readonly rows: readonly unknown[] }>
  exec(sql: string): Promise<readonly { readonly rows: readonly unknown[] }[]>
}

/** @deprecated Use `SqliteClient` of `@lockstep/drivers`. */
export interface SqliteClient {
  prepare(sql: string): { all(...values: never[]): readonly Row[] }
}

/** @deprecated Pass the pool itself. */
export class PostgresDatabase<
  Connection extends PostgresConnection = PostgresConnection,
> extends PostgresTransactions<Connection> {}

/** @deprecated Pass the pool itself. */
export class MysqlDatabase<
  Connection extends MysqlConnection = MysqlConnection,
> extends MysqlTransactions<Connection> {}

/** @deprecated Pass the `DatabaseSync` itself. */
export class SqliteDatabase extends SqliteTransactions {}

/** @deprecated Pass the PGlite itself. */
export class PglitePool implements PostgresPool {
  readonly #driver: SqlDriver<PostgresConnection>

  constructor(client: PgliteClient) {
    this.#driver = driverOf(client, 'postgres')
  }

  async connect(): Promise<PostgresConnection> {
    const connection = await this.#driver.connect()
    return {
      query: async (sql, values) => {
        const results = [await connection.client.query(sql, values)].flat()
        const { command = '', rows = [] } = results.at(-1) ?? {}
        return { command, rows }
      },
      release: (isBroken) => connection.release(isBroken),
      on: () => undefined,
      removeListener: () => undefined,
    }
  }

  async query(sql: string, values?: string[]): Promise<PostgresResult> {
    const connection = await this.connect()
    return await connection.query(sql, values).finally(() => connection.release())
  }
}

/** @deprecated Use `mysqlAtResource`, which is the same function. */
export const mariadbAtResource: typeof mysqlAtResource = mysqlAtResource
