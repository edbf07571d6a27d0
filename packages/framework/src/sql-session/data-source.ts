import {
  type Row,
  type SqlClient,
  type SqlDefaults,
  type SqlDialect,
  type SqlDriver,
  sqlDriver,
  type SqlValue,
} from '@lockstep/drivers'
import { isClientProxy, unwrappedDriver } from '@lockstep/drivers/internal'
import { waitFor, type WaitOptions } from './key-locks.ts'

export type { Row, SqlValue } from '@lockstep/drivers'

/** The result of one statement. */
export interface SqlResult {
  /** The rows of a `select` or a procedure, or those of a `returning` clause. */
  readonly rows: readonly Row[]
  /** How many rows an `insert`, `update` or `delete` has affected. */
  readonly rowCount: number
  /**
   * In MySQL and MariaDB, the `auto_increment` key of the first row that the statement has inserted, as a decimal
   * string. Missing if there is none. Other databases have `returning`.
   */
  readonly insertId?: string
}

/** A connection that belongs to one session until `release`. */
export interface SqlConnection {
  /** Runs one statement. */
  execute(sql: string, values: readonly SqlValue[]): Promise<SqlResult>
  /** Releases the connection. A broken connection may have an open transaction. */
  release(isBroken: boolean): void
}

/** Provides connections to one database. Implement it for a client library that has no driver. */
export interface DataSource {
  /** If set, statements are validated by the dialect's rules, and transactions can have an isolation level. */
  readonly dialect?: SqlDialect
  /** The placeholder for a parameter, such as `?` or `$1`. Positions start at 1. */
  placeholder(position: number): string
  connect(): Promise<SqlConnection>
}

/** Adapts a client to a data source. @throws {DriverError} `unsupported-client` */
export function dataSourceOf(given: DataSource | SqlClient, wait: WaitOptions): DataSource {
  const isCustom = 'placeholder' in Object(given) && !('connectionsMax' in given)
  return isCustom ? (given as DataSource) : sourceOf(sqlDriver(given as SqlClient), wait)
}

const plainSources = new WeakSet<DataSource>()
const joiningSources = new WeakSet<DataSource>()

const mysqlPools = new WeakMap<DataSource, SqlDriver>()

/** For a pool of MySQL or MariaDB: the server's settings that can leave a released connection in a transaction. */
export function poolDefaultsOf(source: DataSource): Promise<SqlDefaults> | undefined {
  return mysqlPools.get(source)?.defaults()
}

/** Whether a source is known to ignore global transactions. A custom source may join them. */
export function ignoresGlobalTransactions(source: DataSource): boolean {
  return plainSources.has(source)
}

/** Whether a source is a pool for ORMs, whose connections join global transactions. */
export function joinsGlobalTransactions(source: DataSource): boolean {
  return joiningSources.has(source)
}

/** Adapts a driver. `wait.timeoutMs` bounds the wait for a connection; without it, the pool's own timeout applies. */
export function sourceOf(driver: SqlDriver, wait: WaitOptions): DataSource {
  const source: DataSource = {
    dialect: driver.dialect,
    placeholder: (position) => driver.placeholder(position),
    async connect() {
      // The start of an embedded database does not count as a wait for other sessions.
      await driver.server()
      const connection = await (driver.connectionsMax === 1 || wait.timeoutMs !== undefined
        ? waitFor(
            driver.connectionsMax === 1 ? 'the only connection' : 'all connections',
            wait,
            (deadline) => driver.connect(deadline),
          )
        : driver.connect())
      return {
        async execute(sql, values) {
          const { rows, changed, insertId } = await connection.execute(sql, values)
          return { rows, rowCount: changed, ...(Number(insertId) > 0 && { insertId }) }
        },
        release: (isBroken) => connection.release(isBroken),
      }
    },
  }
  if (driver.dialect === 'mysql' && driver.isPool) mysqlPools.set(source, unwrappedDriver(driver))
  if (isClientProxy(driver)) joiningSources.add(source)
  else plainSources.add(source)
  return source
}
