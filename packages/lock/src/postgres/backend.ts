import type { TextRow } from '@lockstep/drivers'
import type { Queryable } from './connections.ts'
import { sharedBackends } from './pooler.ts'

/** A connection, with the PID of the backend that holds its advisory locks. */
export interface Backend {
  readonly connection: Queryable
  readonly pid: string
}

/** Each statement that changes a session runs only in the backend `$2`. In another one it gives no row. */
export const inOwnBackend = 'where pg_backend_pid() = $2'

/** The server's clock in microseconds. */
export const micros = '(extract(epoch from clock_timestamp()) * 1000000)::bigint'

/** Runs a statement that has the condition `inOwnBackend`, and returns its row. */
export async function inBackend(
  { connection, pid }: Backend,
  sql: string,
  value: string,
  ...more: readonly string[]
): Promise<TextRow> {
  const [row] = (await connection.query(sql, [value, pid, ...more])).rows
  if (row === undefined) throw sharedBackends()
  return row
}
