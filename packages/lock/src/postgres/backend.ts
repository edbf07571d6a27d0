import type { TextRow } from '@lockstep/drivers'
import { LockError } from '../core/lock-error.ts'
import type { Queryable } from './connections.ts'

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

/** An advisory lock belongs to a backend and is reentrant, so clients that share a backend would all get it. */
export function sharedBackends(): LockError {
  const text =
    'a pooler shares backends between its clients, so advisory locks cannot exclude them: connect to PostgreSQL directly, or set pool_mode = session'
  return new LockError('invalid-option', text)
}
