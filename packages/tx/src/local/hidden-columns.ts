/**
 * Adds columns to an application's query, and removes them from its result. They come last, so that `ORDER BY 1`
 * keeps its meaning.
 */
import type { SqlDialect } from '@lockstep/drivers'
import { maskSql } from './masked-sql.ts'
import { findEndOfColumns } from './select-clauses.ts'

type Fields = Record<string, unknown>

const nameAt = (index: number): string => `lockstep_hidden${index}`

/** `start` is an offset within the query's columns, if the whole query may be in parentheses. */
export function addHiddenColumns(
  sql: string,
  dialect: SqlDialect,
  expressions: readonly string[],
  start = 0,
): string {
  const masked = maskSql(sql, dialect)
  const end = start + findEndOfColumns(masked.slice(start))
  // PostgreSQL allows a query without columns.
  const separator = /(?:^|[()])\s*select\s*$/i.test(masked.slice(0, end)) ? '' : ','
  const columns = expressions.map((one, at) => `${one} as ${nameAt(at)}`)
  return `${sql.slice(0, end)}${separator} ${columns.join(', ')} ${sql.slice(end)}`
}

/** Removes the columns from a result of `mysql2`, `pg` or SQLite. Returns the values of each. */
export function takeHiddenColumns(result: unknown, count: number): readonly (readonly string[])[] {
  const parts = result as Record<string, readonly object[] | undefined>
  const [rows, fields] = Array.isArray(result) ? ['0', '1'] : ['rows', 'fields']
  // The client may reuse its list of fields.
  if (parts[fields] !== undefined) parts[fields] = parts[fields].slice(0, -count)
  const names = Array.from({ length: count }, (_, at) => nameAt(at))
  const taken = (parts[rows] ?? []).map((row): readonly unknown[] =>
    Array.isArray(row) ? row.splice(-count) : names.map((name) => takeField(row as Fields, name)),
  )
  return names.map((_, at) => taken.map((values) => String(values[at])))
}

/** Under `nestTables`, `mysql2` puts a separator before the name, or files it under a table without a name. */
function takeField(row: Fields, name: string): unknown {
  const key = Object.keys(row).findLast((one) => one.endsWith(name))
  const holder = key === undefined ? (row[''] as Fields) : row
  const value = holder[key ?? name]
  delete holder[key ?? name]
  if (holder !== row && Object.keys(holder).length === 0) delete row['']
  return value
}
