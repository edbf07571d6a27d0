import { type SqlDriver, sqlFailureOf } from '@lockstep/drivers'
import { isPermissionDenied } from '@lockstep/drivers/internal'
import type { Milliseconds } from '@lockstep/process'
import { TxError } from '../core/tx-error.ts'
import type { BranchWait } from './connection.ts'
import type { KeptConnection } from './kept-connection.ts'
import type { Reader } from './undecided/reader.ts'

type Send<Result> = (text: string, values?: readonly (string | number)[]) => Promise<Result>
type Rows = readonly Readonly<Record<string, unknown>>[]

/** Runs a statement of this package. A `?` stands for each value. Returns the rows, if it has any. */
export interface Statement {
  (text: string, values?: readonly (string | number)[]): Promise<Rows>
  /** Runs a change, and returns how many rows it has matched. @internal */
  readonly counted?: Send<number>
  /** Runs a frequent query whose parsing costs the server more than its execution. @internal */
  readonly prepared?: Send<Rows>
  /** Whether a table is at a version. It calls `verify` once, and again after DDL on the table. @internal */
  readonly isAtVersion?: (
    table: string,
    version: string,
    verify: () => Promise<boolean>,
  ) => Promise<boolean>
}

/** The SQL fragments that differ between servers in this package's statements. */
export interface SqlDialect {
  /** The seconds since 1970, by the clock of the server. */
  readonly now: string
  /** The type of a name of at most 191 characters that can be a key. It is case-sensitive. */
  readonly name: string
  /** The type of an auto-increment key. */
  readonly counter: string
  /** The type of a long text. */
  readonly text: string
  /** The end of a `select` that locks its rows. */
  readonly forUpdate: string
  /** The end of an `insert` that does nothing if the key exists. It waits for a concurrent writer of that row. */
  unlessExists(key: string): string
  /** The end of a `create table`. Default: nothing. */
  readonly tableOptions?: string
  /** Whether a column of the type `name` can hold a string. Default: it can. */
  isName?(text: string): boolean
}

/** Options that only this package passes to its own local transactions. */
export interface LocalUse {
  /** Set if the transaction is part of a global one. */
  readonly branch?: BranchWait
  /** A statement listener: it is called with the SQL of each statement of the session. */
  readonly heard?: (sql: string) => void
  /** Set for a statement of an AT branch, which checks the global locks itself. */
  readonly isAt?: boolean
  /** That branch. @internal */
  readonly reader?: Reader
  /** The choice of another mode. @internal */
  readonly globalLockCheck?: Reader['globalLockCheck']
  /** Assignments of MySQL's user variables, which hold before the first statement. @internal */
  readonly assignments?: string | undefined
  /** Set if the work only reads the catalog. MySQL then does without a transaction. @internal */
  readonly isBare?: boolean
  /** Set if the work is one query, and MySQL must refuse it if it writes. @internal */
  readonly isReadOnly?: boolean
  /** Set if the transaction must run on the connection of earlier ones. @internal */
  readonly kept?: KeptConnection | undefined
}

/** A database with local transactions. `Session` is what the business code works with. */
export interface SqlDatabase<Session> {
  readonly dialect: SqlDialect
  /**
   * The underlying driver. Only the databases of this package have one, and only they follow a `LocalUse`.
   *
   * @internal
   */
  readonly builtOn?: SqlDriver
  /**
   * Runs the work in one local transaction, and commits it. The session refuses everything afterwards. The
   * wait for a connection and the work may take `timeoutMs` together.
   *
   * If this rejects, everything was rolled back. Only if the commit's response is lost is the outcome
   * unknown.
   */
  transaction<Value>(
    timeoutMs: Milliseconds,
    work: (session: Session, run: Statement) => Promise<Value>,
    use?: LocalUse,
  ): Promise<Value>
  /**
   * Runs one query that the server keeps from writing. `undefined` if it needs a transaction after all.
   *
   * @internal
   */
  tryReadOnly?<Value>(
    timeoutMs: Milliseconds,
    query: (session: Session) => Promise<Value>,
  ): Promise<{ readonly value: Value } | undefined>
  /** Runs a `create … if not exists`, which other processes may run at the same time. Default: in a transaction. */
  create?(sql: string): Promise<void>
}

const createMs: Milliseconds = 60_000

/** Creates a table with these columns, unless it exists. */
export function createTable(
  database: SqlDatabase<unknown>,
  name: string,
  columns: string,
): Promise<void> {
  const { tableOptions = '' } = database.dialect
  return createIn(database, name, `create table if not exists ${name} (${columns}) ${tableOptions}`)
}

/**
 * Creates a table or an index of it, unless it exists. Even `if not exists` fails for an account that may create
 * nothing, so for that one it is enough that the table is there.
 *
 * @throws {TxError} `invalid-option` if the account can neither create the table nor read it.
 */
export async function createIn(
  database: SqlDatabase<unknown>,
  table: string,
  sql: string,
): Promise<void> {
  const runAlone = (text: string): Promise<unknown> =>
    database.transaction(createMs, (_, run) => run(text))
  try {
    await (database.create?.(sql) ?? runAlone(sql))
  } catch (cause) {
    if (!isPermissionDenied(cause)) throw cause
    await runAlone(`select 1 from ${table} where 1 = 0`).catch((error: unknown) => {
      if (!isPermissionDenied(error) && sqlFailureOf(error) !== 'missing-table') throw error
      const text = `this account can neither create ${table} nor read it. Make this call once with an account that may create tables, and grant this one SELECT, INSERT, UPDATE and DELETE on ${table}`
      throw new TxError('invalid-option', text, { cause })
    })
  }
}

/** Creates a table unless it exists, or the account may not. */
export async function createIfPermitted(
  database: SqlDatabase<unknown>,
  sql: string,
): Promise<void> {
  try {
    await (database.create?.(sql) ?? database.transaction(createMs, (_, run) => run(sql)))
  } catch (error) {
    if (!isPermissionDenied(error)) throw error
  }
}

/**
 * `unlessExists` for a table whose other unique indexes all contain the key. PostgreSQL handles a race only
 * in the indexes that the clause names: in any other one, two inserts of one key can deadlock.
 */
export function unlessExistsInAnyIndex(database: SqlDatabase<unknown>, key: string): string {
  if (database.builtOn?.dialect === 'postgres') return 'on conflict do nothing'
  return database.dialect.unlessExists(key)
}
