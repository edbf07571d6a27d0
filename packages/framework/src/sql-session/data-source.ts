/** What a parameter of a statement can be. */
export type SqlValue = string | number | bigint | boolean | Date | Uint8Array | null

/** The values of one row, by the names of its columns. */
export type Row = Readonly<Record<string, unknown>>

/** The answer of a database to one statement. */
export interface SqlResult {
  /** The rows of a `select`, or those of a `returning` clause. */
  readonly rows: readonly Row[]
  /** How many rows an `insert`, `update` or `delete` has touched. */
  readonly rowCount: number
}

/** A connection that belongs to one session until `release`. */
export interface SqlConnection {
  /** Runs one statement. */
  execute(sql: string, values: readonly SqlValue[]): Promise<SqlResult>
  /** Gives the connection back. A broken connection may have an open transaction. */
  release(isBroken: boolean): void
}

/** Lends connections to one database. */
export interface DataSource {
  /** The text that stands for a value, such as `?` or `$1`. The first value has position 1. */
  placeholder(position: number): string
  connect(): Promise<SqlConnection>
}
