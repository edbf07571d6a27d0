import type { DataSource, SqlValue } from './data-source.ts'
import { typedValue } from './jdbc-types.ts'
import type { MappedStatement, SelectStatement, SqlParameter } from './mapped-statement.ts'
import { SqlSessionError } from './sql-session-error.ts'
import { shapeOf } from './statement-shape.ts'

/** A statement with its placeholders and bound values. */
export interface BoundSql {
  readonly sql: string
  readonly values: readonly SqlValue[]
}

/** A page of a result. As in MyBatis, the database still sends all rows. */
export interface RowBounds {
  readonly offset: number
  readonly limit: number
}

/** One execution of a select statement. */
export interface Query extends BoundSql {
  readonly statement: SelectStatement<never, unknown>
  readonly bounds: RowBounds | undefined
  /** False if the statement locks or changes rows, so that it must reach the database. */
  readonly isCacheable: boolean
  /** Whether both caches are cleared first. */
  readonly flushCache: boolean
}

/** PostgreSQL and MySQL count the values of a statement in 16 bits. SQLite allows half as many. */
const valuesMax = 65_535

/**
 * Binds a statement for the dialect of a database.
 *
 * @throws {SqlSessionError} `invalid-parameter` or `invalid-mapping`
 */
export function boundSql<P>(
  statement: MappedStatement<P>,
  parameters: P,
  source: DataSource,
): BoundSql {
  const { isList } = shapeOf(statement, source.dialect)
  const values: SqlValue[] = []
  const refuse = (problem: string): never => {
    throw new SqlSessionError('invalid-parameter', `${statement.id}: ${problem}`)
  }
  const placeholderFor = (value: SqlParameter): string =>
    values.length === valuesMax
      ? refuse(`a statement has at most ${valuesMax} values; split the list`)
      : source.placeholder(values.push(value as SqlValue))
  const placeholders = statement.valuesOf(parameters).map((value, at) => {
    const type = statement.types?.[at]
    const expressionFor = (item: SqlValue): string => {
      if (type === undefined) return placeholderFor(item)
      const [sql, typed] =
        typedValue(item, type, source.dialect) ??
        refuse(
          `parameter ${at + 1} is not a value of the type ${type}; check it, or change its jdbcType`,
        )
      return sql.replace('?', () => placeholderFor(typed))
    }
    if (!Array.isArray(value)) return expressionFor(value as SqlValue)
    if (isList[at] === true) {
      return (
        value.map(expressionFor).join(', ') || refuse('SQL has no empty list; leave the call out')
      )
    }
    if (source.dialect !== 'postgres') return refuse('a list belongs in: in (#{name})')
    return type === undefined
      ? placeholderFor(value)
      : `cast(${placeholderFor(value)} as ${type}[])`
  })
  return {
    sql: statement.texts.reduce((sql, text, at) => sql + placeholders[at - 1] + text),
    values,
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

function typedText(value: SqlParameter): string {
  if (Array.isArray(value)) return JSON.stringify(value.map(typedText))
  if (value instanceof Date) return `date ${value.getTime()}`
  if (value instanceof Uint8Array) return `bytes ${value.join()}`
  return `${typeof value} ${String(value)}`
}
