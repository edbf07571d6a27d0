import type { Signal } from '@lockstep/process'
import type { SqlServer, SqlVersions } from './versions.ts'

/** The SQL dialect of a database. MariaDB uses `mysql`. */
export type SqlDialect = 'postgres' | 'mysql' | 'sqlite'

/** A parameter value of an application's statement. */
export type SqlValue = string | number | bigint | boolean | Date | Uint8Array | null

/** The values of one row by column name, as the client library converts them. */
export type Row = Readonly<Record<string, unknown>>

/** A row whose values are strings, whatever the client's settings. A boolean is `t` or `f`. */
export type TextRow = Readonly<Record<string, string | null>>

/** The result of one statement. */
export interface SqlResult<Values extends Row = Row> {
  readonly rows: readonly Values[]
  /** The last insert ID of MySQL or MariaDB, as a decimal string. Empty in other databases. */
  readonly insertId: string
  /** The number of rows that an `insert`, `update` or `delete` has matched. */
  readonly changed: number
}

/**
 * The minimal database interface, enough for IDs and fences. Implement it for a client without an adapter. It must
 * commit durably before it resolves.
 */
export interface SqlStatements {
  readonly dialect: SqlDialect
  /** Runs one statement, with the dialect's own placeholders. If it rejects, it may or may not have taken effect. */
  query(sql: string, values?: readonly string[]): Promise<SqlResult>
}

/** Runs statements, either Lockstep's own or those of the application. */
export interface SqlRunner extends SqlStatements {
  /**
   * Runs one of Lockstep's statements. Values and rows are strings, so that no client setting changes them.
   * The statement must cast times, arrays and numbers above 2^53 to text itself.
   */
  query(sql: string, values?: readonly string[]): Promise<SqlResult<TextRow>>
  /**
   * Runs one of the application's statements. Rows follow the client's settings, but no integer is rounded. In MySQL
   * and MariaDB, a number, a bigint or a decimal string is exact in sums and products, and the rows of a procedure are
   * those of all its selects.
   *
   * @throws {DriverError} `invalid-parameter`.
   */
  execute(sql: string, values?: readonly SqlValue[]): Promise<SqlResult>
}

/** A connection that belongs to one caller until `release`. `Client` is the client library's own object. */
export interface SqlConnection<Client = unknown> extends SqlRunner {
  readonly client: Client
  /** Releases the connection; idempotent. A broken one is closed, or rolled back if it is the only one. */
  release(isBroken?: boolean): void
}

/** The session defaults, from the server, role or pool, that affect commits. */
export interface SqlDefaults {
  /** False under PostgreSQL's `synchronous_commit = off`: a crash can lose a commit. */
  readonly isDurable: boolean
  /** False under MySQL's `autocommit = 0`. */
  readonly autocommits: boolean
  /** The suffix of `commit` and `rollback` that overrides MySQL's `completion_type`. */
  readonly completion: '' | ' and no chain no release'
}

/**
 * The port to a SQL database. `sqlDriver` creates one from a client.
 *
 * Its own `query` and `execute` run outside the transactions of `connect`. With a pool, `query` resolves once the
 * changes are committed and durable, and retries a statement that the server aborted for a conflict. Overriding
 * `synchronous_commit = off` or `autocommit = 0` costs two more round trips.
 */
export interface SqlDriver<Client = unknown> extends SqlRunner {
  /** The pool size, if known. 1 for a single connection. */
  readonly connectionsMax: number | undefined
  /** False for a single connection, which cannot be replaced. */
  readonly isPool: boolean
  /** Runs statements on the given client as it is: inside its open transaction, and without waiting for it. */
  readonly direct: SqlRunner
  /** The placeholder for a parameter, such as `?` or `$1`. Positions start at 1. */
  placeholder(position: number): string
  /**
   * Acquires a connection. The signal aborts the wait.
   *
   * @throws {DriverError} `timeout` if there is no signal, and others hold the only connection for 30 s.
   */
  connect(signal?: Signal): Promise<SqlConnection<Client>>
  /**
   * Runs `create … if not exists` statements in order. Several processes may do so concurrently. If all objects exist,
   * the role needs no privilege to create them.
   *
   * @throws {DriverError} `missing-privilege`.
   */
  create(...statements: readonly string[]): Promise<void>
  /** The server's product and version, queried once. `undefined` if the client has no adapter. */
  server(): Promise<SqlServer | undefined>
  /** The session defaults, queried once. */
  defaults(): Promise<SqlDefaults>
  /**
   * Checks that the server is new enough for a feature. A product that is left out passes.
   *
   * @throws {DriverError} `unsupported-server`.
   */
  require(feature: string, versions: SqlVersions): Promise<void>
}
