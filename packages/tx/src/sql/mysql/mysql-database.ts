import type { Milliseconds } from '@lockstep/process'
import type { SqlDatabase, SqlDialect, Statement } from '../sql-database.ts'
import { StatementGuard } from '../statement-guard.ts'
import type { MysqlPool } from '../../xa/mysql-resource.ts'
import { guardedSession, type MysqlConnection, type MysqlSession } from './mysql-session.ts'

const dialect: SqlDialect = {
  now: 'unix_timestamp()',
  name: 'varchar(191) character set ascii collate ascii_bin',
  counter: 'bigint auto_increment',
  text: 'longtext',
  forUpdate: 'for update',
  unlessExists: (key) => `on duplicate key update ${key} = ${key}`,
}

/** Local transactions in MariaDB or MySQL, by a pool of `mysql2/promise`. */
export class MysqlDatabase<Connection extends MysqlConnection = MysqlConnection>
  implements SqlDatabase<MysqlSession<Connection>>
{
  readonly dialect: SqlDialect = dialect
  readonly #pool: MysqlPool<Connection>
  readonly #isReadCommitted: boolean

  /** Without `isolation`, transactions have the level of their connection. */
  constructor(
    pool: MysqlPool<Connection>,
    options: { readonly isolation?: 'read committed' } = {},
  ) {
    this.#isReadCommitted = options.isolation !== undefined
    this.#pool = pool
  }

  /** The server limits how long a statement waits for a lock: `innodb_lock_wait_timeout`. */
  async transaction<Value>(
    _timeoutMs: Milliseconds,
    work: (session: MysqlSession<Connection>, run: Statement) => Promise<Value>,
  ): Promise<Value> {
    const connection = await this.#pool.getConnection()
    const guard = new StatementGuard()
    const session = guardedSession(connection, guard)
    try {
      if (this.#isReadCommitted)
        await session.query('set transaction isolation level read committed')
      await session.query('start transaction')
      const value = await work(session, async (text, values) => {
        const [rows] = await session.query(text, values)
        return (Array.isArray(rows) ? rows : []) as Awaited<ReturnType<Statement>>
      })
      guard.closeForCommit()
      await connection.query('commit')
      connection.release()
      return value
    } catch (error) {
      guard.close()
      // The server rolls back what a closed connection left. A statement may still wait for a lock, and
      // after a failure the work could not reset its variables.
      if (guard.isBusy || guard.hasFailed) connection.destroy()
      else
        await connection.query('rollback').then(
          () => connection.release(),
          () => connection.destroy(),
        )
      throw error
    }
  }
}
