import type { DataSource, Row, SqlValue } from '../data-source.ts'

type MysqlAnswer = Promise<readonly [result: unknown, ...rest: unknown[]]>

/** The functions of a pool of `mysql2/promise` that sessions use. */
export interface MysqlPool {
  getConnection(): Promise<{
    query(sql: string): MysqlAnswer
    execute(sql: string, values: SqlValue[]): MysqlAnswer
    release(): void
    destroy(): void
  }>
}

/** Lets sessions use MariaDB. Values travel apart from the text, in prepared statements. */
export function mysqlSource(pool: MysqlPool): DataSource {
  return {
    placeholder: () => '?',
    async connect() {
      const connection = await pool.getConnection()
      return {
        async execute(sql, values) {
          const [result] = await (values.length === 0
            ? connection.query(sql)
            : connection.execute(sql, [...values]))
          if (Array.isArray(result)) return { rows: result as Row[], rowCount: result.length }
          return { rows: [], rowCount: (result as { readonly affectedRows: number }).affectedRows }
        },
        release: (isBroken) => (isBroken ? connection.destroy() : connection.release()),
      }
    },
  }
}
