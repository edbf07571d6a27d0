interface PgliteResult {
  readonly rows: readonly unknown[]
  readonly affectedRows?: number
}

/** What Lockstep uses of a `PGlite`. */
export interface PgliteClient {
  query(sql: string, values: string[]): Promise<PgliteResult>
  /** Runs several statements, and returns a result for each. */
  exec(sql: string): Promise<readonly PgliteResult[]>
}

/** Makes a PGlite look like a client of `pg`, whose `query` without values takes several statements. */
export function pgliteClient(pglite: PgliteClient): {
  query(sql: string, values?: string[]): Promise<PgliteResult & { readonly command: string }>
} {
  return {
    async query(sql, values) {
      const result =
        values === undefined ? (await pglite.exec(sql)).at(-1) : await pglite.query(sql, values)
      // PGlite does not report the server's command tag, so the statement's first word stands in for it.
      const [command = ''] = sql.trim().split(/\s/, 1)
      return { rows: [], ...result, command: command.toUpperCase() }
    },
  }
}
