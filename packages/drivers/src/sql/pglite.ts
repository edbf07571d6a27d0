import { codeOf } from './sql-code.ts'

interface PgliteResult {
  readonly rows: readonly unknown[]
  readonly affectedRows?: number
  readonly command?: string
}

/** The subset of a `PGlite` that Lockstep uses. */
export interface PgliteClient {
  query(sql: string, values: string[]): Promise<PgliteResult>
  /** Runs several statements, and returns a result for each. */
  exec(sql: string): Promise<readonly PgliteResult[]>
}

type Tagged = PgliteResult & { readonly command: string }

/**
 * Makes a PGlite look like a client of `pg`, whose `query` without values takes several statements. As in
 * `pg`, the result is then an array, although its type does not say so.
 */
export function pgliteClient(pglite: PgliteClient): {
  query(sql: string, values?: string[]): Promise<Tagged>
} {
  return {
    async query(sql, values) {
      const results =
        values === undefined ? await pglite.exec(sql) : [await pglite.query(sql, values)]
      // Older versions do not report the server's command tag, so the first word stands in for it.
      const [word = ''] = /\w+/.exec(codeOf(sql, 'postgres')) ?? []
      const tagged = (result?: PgliteResult): Tagged => ({
        rows: [],
        command: word.toUpperCase(),
        ...result,
      })
      return results.length > 1 ? (results.map(tagged) as unknown as Tagged) : tagged(results[0])
    },
  }
}
