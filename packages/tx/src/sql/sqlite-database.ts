import { type Milliseconds, orAborted, systemClock } from '@lockstep/process'
import { Semaphore } from '@lockstep/process/async'
import { deadlineOf } from '../core/timeout.ts'
import type { SqlDatabase, SqlDialect, Statement } from './sql-database.ts'
import { StatementGuard } from './statement-guard.ts'

/** The function of a `DatabaseSync` of `node:sqlite` that this package uses. */
export interface SqliteClient {
  prepare(sql: string): { all(...values: never[]): readonly Readonly<Record<string, unknown>>[] }
}

/** Runs statements of one transaction in SQLite. */
export interface SqliteSession {
  /** Runs one statement. A `?` stands for each value. A change has rows only with `RETURNING`. */
  query(
    sql: string,
    values?: readonly unknown[],
  ): Promise<{ readonly rows: readonly Readonly<Record<string, unknown>>[] }>
}

const dialect: SqlDialect = {
  now: 'unixepoch()',
  name: 'text',
  counter: 'integer',
  text: 'text',
  // Each transaction locks the whole database.
  forUpdate: '',
  unlessExists: (key) => `on conflict (${key}) do nothing`,
}

/**
 * Local transactions in SQLite. A client is one connection, so the transactions take turns. Nobody else
 * may use the client meanwhile. The `timeout` of the client says how long it waits for other processes.
 */
export class SqliteDatabase implements SqlDatabase<SqliteSession> {
  readonly dialect: SqlDialect = dialect
  readonly #client: SqliteClient
  readonly #turns = new Semaphore()

  constructor(client: SqliteClient) {
    this.#client = client
  }

  /** The time counts from the beginning of the turn. */
  async transaction<Value>(
    timeoutMs: Milliseconds,
    work: (session: SqliteSession, run: Statement) => Promise<Value>,
  ): Promise<Value> {
    const endTurn = await this.#turns.acquire()
    const guard = new StatementGuard()
    const run = (sql: string, values?: readonly unknown[]): ReturnType<Statement> =>
      guard.run(() => this.#run(sql, values))
    const session: SqliteSession = {
      query: async (sql, values) => ({ rows: await run(sql, values) }),
    }
    const deadline = deadlineOf(systemClock, timeoutMs)
    let hasBegun = false
    try {
      await this.#run('begin immediate')
      hasBegun = true
      const value = await orAborted(work(session, run), deadline)
      guard.closeForCommit()
      await this.#run('commit')
      return value
    } catch (error) {
      guard.close()
      // After some errors SQLite has rolled back already.
      if (hasBegun) await this.#run('rollback').catch(() => undefined)
      throw error
    } finally {
      deadline.clear()
      endTurn()
    }
  }

  async #run(sql: string, values: readonly unknown[] = []): ReturnType<Statement> {
    return this.#client.prepare(sql).all(...(values as never[]))
  }
}
