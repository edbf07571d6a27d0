import type { Milliseconds } from '@lockstep/process'

/** Runs a statement of this package. A `?` stands for each value. Returns the rows, if it has any. */
export type Statement = (
  text: string,
  values?: readonly (string | number)[],
) => Promise<readonly Readonly<Record<string, unknown>>[]>

/** What differs between the servers in the statements of this package. */
export interface SqlDialect {
  /** The seconds since 1970, by the clock of the server. */
  readonly now: string
  /** The type of a name of at most 191 characters that can be a key. Small and large letters differ. */
  readonly name: string
  /** The type of a key that counts upwards by itself. */
  readonly counter: string
  /** The type of a long text. */
  readonly text: string
  /** The end of a `select` that locks its rows. */
  readonly forUpdate: string
  /** The end of an `insert` that does nothing if the key exists. It waits for whoever writes that row. */
  unlessExists(key: string): string
}

/** A database with local transactions. `Session` is what the business code works with. */
export interface SqlDatabase<Session> {
  readonly dialect: SqlDialect
  /**
   * Runs the work in one local transaction, and commits it. The session refuses everything
   * afterwards.
   *
   * If this rejects, everything was rolled back. Only after a lost answer to the commit, nobody knows.
   */
  transaction<Value>(
    timeoutMs: Milliseconds,
    work: (session: Session, run: Statement) => Promise<Value>,
  ): Promise<Value>
  /** Runs a `create … if not exists`, which other programs may run at the same time. Default: in a transaction. */
  create?(sql: string): Promise<void>
}

const createMs: Milliseconds = 60_000

/** Creates a table or an index, unless it exists. */
export async function createIn(database: SqlDatabase<unknown>, sql: string): Promise<void> {
  await (database.create?.(sql) ?? database.transaction(createMs, (_, run) => run(sql)))
}
