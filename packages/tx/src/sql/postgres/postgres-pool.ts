/** The result of a statement, as `pg` returns it. */
export interface PostgresResult {
  /** The first word of the server's answer, such as `PREPARE`. */
  readonly command: string
  readonly rows: readonly unknown[]
}

/** The functions of a client of `pg` that this package uses. */
export interface PostgresConnection {
  query(sql: string, values?: string[]): Promise<PostgresResult>
  /** Gives the connection back. With `true` the connection is closed. */
  release(destroy?: boolean): void
  /** Hears that the connection broke while no statement ran. */
  on(event: 'error', listener: () => void): unknown
  removeListener(event: 'error', listener: () => void): unknown
}

/** The functions of a `Pool` of `pg` that this package uses. */
export interface PostgresPool<Connection extends PostgresConnection = PostgresConnection> {
  /** `max` is the most connections. */
  readonly options?: { readonly max?: number | undefined }
  connect(): Promise<Connection>
  /** Nobody calls this form. Without it, TypeScript does not find the connection of a `Pool` of `pg`. */
  connect(callback: never): void
  query(sql: string, values?: string[]): Promise<PostgresResult>
}
