/**
 * Facade: one simple call replaces many steps of a subsystem.
 *
 * ```text
 * caller ──▶ SqlTemplate.query ──▶ acquire ▶ prepare ▶ rows ▶ close ▶ release
 * ```
 *
 * Reading rows from a database takes five steps. The program gets a connection, prepares a
 * statement, reads the rows, closes the statement and releases the connection. The last two steps
 * must run even after a failure. `SqlTemplate` does all this in one call. The subsystem stays open
 * to callers that need more.
 *
 * When not to use it: as the only way into the subsystem, or as a place for business rules. Rules
 * belong into a service.
 *
 * Lockstep has the idea in `packages/cluster/src/cluster.ts`: `crash`, `heal`, `grow` and
 * `stop` hide processes, control links and files.
 */

/** A prepared statement of a database driver. */
export interface Statement {
  /** Runs the statement and returns the number of changed rows. */
  run(parameters: readonly unknown[]): Promise<number>
  /** Runs the statement and returns its rows. */
  rows(parameters: readonly unknown[]): Promise<readonly Row[]>
  close(): Promise<void>
}

/** One row, by column. */
export type Row = Readonly<Record<string, unknown>>

/** A connection of a database driver. */
export interface Connection {
  prepare(sql: string): Promise<Statement>
  begin(): Promise<void>
  commit(): Promise<void>
  rollback(): Promise<void>
  /** Returns the connection to its pool. */
  release(): Promise<void>
}

/**
 * A query returned no row or several rows, but exactly one was expected.
 *
 * @example
 * ```ts
 * import { RowCountError } from '@lockstep/patterns/structural/facade'
 *
 * if (new RowCountError('SELECT 1', 2).count !== 2)
 *   throw new Error('one row was expected, and 2 came')
 * ```
 */
export class RowCountError extends Error {
  override readonly name = 'RowCountError'
  /** The number of returned rows. */
  readonly count: number

  constructor(sql: string, count: number) {
    super(`expected one row, but got ${count}: ${sql}`)
    this.count = count
  }
}

/**
 * The operations on a connection, within a transaction or without one.
 *
 * @example
 * ```ts
 * import { type Connection, SqlOperations } from '@lockstep/patterns/structural/facade'
 *
 * const statement = { run: async () => 2, rows: async () => [], close: async () => {} }
 * const nothing = async () => {}
 * const connection: Connection = {
 *   prepare: async () => statement,
 *   begin: nothing,
 *   commit: nothing,
 *   rollback: nothing,
 *   release: nothing,
 * }
 * const sql = new SqlOperations((use) => use(connection))
 * if ((await sql.batch('DELETE', [[1], [2]])) !== 4) throw new Error('two runs change 4 rows')
 * ```
 */
export class SqlOperations {
  readonly #withConnection: <R>(use: (connection: Connection) => Promise<R>) => Promise<R>

  constructor(withConnection: <R>(use: (connection: Connection) => Promise<R>) => Promise<R>) {
    this.#withConnection = withConnection
  }

  /** Returns all rows, each converted by `map`. */
  query<T>(sql: string, parameters: readonly unknown[], map: (row: Row) => T): Promise<T[]> {
    return this.#prepared(sql, async (statement) => (await statement.rows(parameters)).map(map))
  }

  /** Returns the only row. Rejects with `RowCountError` if there is no row, or more than one. */
  async one<T>(sql: string, parameters: readonly unknown[], map: (row: Row) => T): Promise<T> {
    const rows = await this.query(sql, parameters, (row) => row)
    const [row] = rows
    if (row === undefined || rows.length > 1) throw new RowCountError(sql, rows.length)
    return map(row)
  }

  /** Runs a statement and returns the number of changed rows. */
  update(sql: string, parameters: readonly unknown[] = []): Promise<number> {
    return this.#prepared(sql, (statement) => statement.run(parameters))
  }

  /**
   * Runs one statement for each list of parameters, in order. Returns the number of all changed
   * rows.
   */
  batch(sql: string, batches: readonly (readonly unknown[])[]): Promise<number> {
    return this.#prepared(sql, async (statement) => {
      let changed = 0
      for (const parameters of batches) changed += await statement.run(parameters)
      return changed
    })
  }

  #prepared<R>(sql: string, use: (statement: Statement) => Promise<R>): Promise<R> {
    return this.#withConnection(async (connection) => {
      const statement = await connection.prepare(sql)
      return withCleanup(
        () => use(statement),
        () => statement.close(),
      )
    })
  }
}

/**
 * The facade of a database. Each call gets its own connection and releases it.
 *
 * Driver errors propagate unchanged. If closing fails too, the first error wins.
 *
 * @example
 * ```ts
 * import { type Connection, SqlTemplate } from '@lockstep/patterns/structural/facade'
 *
 * let open = 0
 * const statement = { run: async () => 1, rows: async () => [{ n: 7 }], close: async () => {} }
 * const connection: Connection = {
 *   prepare: async () => statement,
 *   begin: async () => {},
 *   commit: async () => {},
 *   rollback: async () => {},
 *   release: async () => void open--,
 * }
 * const sql = new SqlTemplate(async () => (open++, connection))
 * const n = await sql.one('SELECT 7 AS n', [], (row) => Number(row['n']))
 * if (n !== 7 || open !== 0) throw new Error('the connection was not released')
 * ```
 */
export class SqlTemplate extends SqlOperations {
  readonly #acquire: () => Promise<Connection>

  constructor(acquire: () => Promise<Connection>) {
    super((use) => this.#connected(use))
    this.#acquire = acquire
  }

  /**
   * Runs `work` on one connection in a transaction. Commits its result, or rolls back after an
   * error.
   */
  transaction<T>(work: (sql: SqlOperations) => Promise<T>): Promise<T> {
    return this.#connected(async (connection) => {
      await connection.begin()
      let result: T
      try {
        result = await work(new SqlOperations((use) => use(connection)))
      } catch (error) {
        await connection.rollback().catch(() => {})
        throw error
      }
      await connection.commit()
      return result
    })
  }

  async #connected<R>(use: (connection: Connection) => Promise<R>): Promise<R> {
    const connection = await this.#acquire()
    return withCleanup(
      () => use(connection),
      () => connection.release(),
    )
  }
}

/** Runs `end` in any case. If both fail, the error of `work` wins. */
async function withCleanup<R>(work: () => Promise<R>, end: () => Promise<void>): Promise<R> {
  let result: R
  try {
    result = await work()
  } catch (error) {
    await end().catch(() => {})
    throw error
  }
  await end()
  return result
}
