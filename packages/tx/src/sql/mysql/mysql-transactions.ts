import type { SqlDriver } from '@lockstep/drivers'
import type { Milliseconds } from '@lockstep/process'
import { driverOf } from '../drivers.ts'
import type { SqlDatabase, SqlDialect, Statement } from '../sql-database.ts'
import { StatementGuard } from '../statement-guard.ts'
import {
  guardedSession,
  type MysqlConnection,
  type MysqlSession,
  type MysqlSource,
} from './mysql-session.ts'

const dialect: SqlDialect = {
  now: 'unix_timestamp()',
  name: 'varchar(191) character set ascii collate ascii_bin',
  counter: 'bigint auto_increment',
  text: 'longtext',
  forUpdate: 'for update',
  unlessExists: (key) => `on duplicate key update ${key} = ${key}`,
}

/** Local transactions in MariaDB or MySQL, by a pool of `mysql2/promise`. */
export class MysqlTransactions<Connection extends MysqlConnection = MysqlConnection>
  implements SqlDatabase<MysqlSession<Connection>>
{
  readonly dialect: SqlDialect = dialect
  readonly #driver: SqlDriver<Connection>
  readonly #isReadCommitted: boolean

  /** Without `isolation`, transactions have the level of their connection. */
  constructor(
    pool: MysqlSource<Connection>,
    options: { readonly isolation?: 'read committed' } = {},
  ) {
    this.#isReadCommitted = options.isolation !== undefined
    this.#driver = driverOf(pool, 'mysql')
  }

  create(sql: string): Promise<void> {
    return this.#driver.create(sql)
  }

  /** The server limits how long a statement waits for a lock: `innodb_lock_wait_timeout`. */
  async transaction<Value>(
    _timeoutMs: Milliseconds,
    work: (session: MysqlSession<Connection>, run: Statement) => Promise<Value>,
  ): Promise<Value> {
    const connection = await this.#driver.connect()
    const guard = new StatementGuard()
    const run: Statement = async (sql, values) =>
      (await guard.run(() => connection.query(sql, values?.map(String)))).rows
    try {
      if (this.#isReadCommitted) await run('set transaction isolation level read committed')
      await run('start transaction')
      const value = await work(guardedSession(connection.client, guard), run)
      guard.closeForCommit()
      await connection.query('commit')
      connection.release()
      return value
    } catch (error) {
      guard.close()
      // The server rolls back what a closed connection left. A statement may still wait for a lock, and
      // after a failure the work could not reset its variables.
      if (guard.isBusy || guard.hasFailed) connection.release(true)
      else
        await connection.query('rollback').then(
          () => connection.release(),
          () => connection.release(true),
        )
      throw error
    }
  }
}
