import type { DataSource, SqlValue } from './data-source.ts'
import type { MappedStatement, SelectStatement } from './mapped-statement.ts'

/** A statement as the database gets it. */
export interface BoundSql {
  readonly sql: string
  readonly values: readonly SqlValue[]
}

/** A part of a result. As in MyBatis, the database still sends all rows. */
export interface RowBounds {
  readonly offset: number
  readonly limit: number
}

/** One run of a statement that reads. */
export interface Query extends BoundSql {
  readonly statement: SelectStatement<never, unknown>
  readonly bounds: RowBounds | undefined
}

/** Writes a statement in the dialect of a database. @throws {SqlSessionError} `invalid-parameter` */
export function boundSql<P>(
  statement: MappedStatement<P>,
  parameters: P,
  source: DataSource,
): BoundSql {
  return {
    sql: statement.texts.reduce((sql, text, at) => sql + source.placeholder(at) + text),
    values: statement.valuesOf(parameters),
  }
}

/**
 * The key of a query in both caches. It has the parts of MyBatis's `CacheKey`.
 *
 * Two keys are equal only if all parts are equal. Dates and bytes count by their content.
 */
export function cacheKeyOf({ statement, bounds, sql, values }: Query, environment: string): string {
  return JSON.stringify([
    statement.id,
    bounds?.offset,
    bounds?.limit,
    sql,
    values.map(typedText),
    environment,
  ])
}

function typedText(value: SqlValue): string {
  if (value instanceof Date) return `date ${value.getTime()}`
  if (value instanceof Uint8Array) return `bytes ${value.join()}`
  return `${typeof value} ${value}`
}
