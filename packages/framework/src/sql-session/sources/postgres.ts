import type { DataSource, Row, SqlValue } from '../data-source.ts'

/** The functions of a `Pool` of `pg` that sessions use. */
export interface PostgresPool {
  connect(): Promise<{
    query(
      sql: string,
      values: SqlValue[],
    ): Promise<{ readonly rows: readonly Row[]; readonly rowCount: number | null }>
    release(destroy: boolean): void
    on(event: 'error', listener: () => void): unknown
    off(event: 'error', listener: () => void): unknown
  }>
}

/** Lets sessions use PostgreSQL. */
export function postgresSource(pool: PostgresPool): DataSource {
  return {
    placeholder: (position) => `$${position}`,
    async connect() {
      const client = await pool.connect()
      let isLost = false
      // Without a listener, a connection that breaks between two statements ends the program.
      const onError = (): void => {
        isLost = true
      }
      client.on('error', onError)
      return {
        async execute(sql, values) {
          const { rows, rowCount } = await client.query(sql, [...values])
          return { rows, rowCount: rowCount ?? 0 }
        },
        release(isBroken) {
          client.off('error', onError)
          client.release(isBroken || isLost)
        },
      }
    },
  }
}
