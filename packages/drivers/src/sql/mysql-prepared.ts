/**
 * Bounds the prepared statements of a connection. `mysql2` keeps 16,000 on each, and every length of `in (?, ?, …)`
 * is another one. But the server allows 16,382 for all its clients, and then fails their statements.
 */
import { sqlOf } from './query-forms.ts'

/** The server's default of 151 connections stays well below its limit. */
const preparedMax = 64

/** The statements of each connection by their key, with the least recently used one first. */
const preparedBy = new WeakMap<object, Map<string, unknown>>()

/**
 * Call this before a connection of `mysql2/promise` executes a statement, which is a SQL string or an object with
 * options. It closes the statement that was unused for the longest time, if there are too many.
 */
export function notePrepared(client: object, statement: unknown): void {
  // A pool wraps the same connection anew for each caller.
  const { connection = client } = client as { readonly connection?: object }
  const prepared = preparedBy.get(connection) ?? new Map<string, unknown>()
  preparedBy.set(connection, prepared)
  // The client prepares a statement again for other values of these options.
  const { nestTables, rowsAsArray } = Object(statement) as Readonly<Record<string, unknown>>
  const sql = sqlOf([statement])
  const key = [nestTables, rowsAsArray, sql].map(String).join('/')
  prepared.delete(key)
  prepared.set(key, { sql, nestTables, rowsAsArray })
  for (const [oldest, options] of prepared) {
    if (prepared.size <= preparedMax) return
    prepared.delete(oldest)
    ;(client as { unprepare?(options: unknown): void }).unprepare?.(options)
  }
}
