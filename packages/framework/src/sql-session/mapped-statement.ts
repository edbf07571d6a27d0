import type { SharedCache } from './cache/cache.ts'
import type { Row, SqlValue } from './data-source.ts'

/** The value of a parameter. A list fills `in (#{ids})`, or is an array of PostgreSQL. */
export type SqlParameter = SqlValue | readonly SqlValue[]

/** A statement with a name. `P` holds its parameters. A `Namespace` makes statements. */
export interface MappedStatement<P> {
  /** The namespace and the name, such as `items.byId`. */
  readonly id: string
  /** The SQL around the parameters: `texts.length = values.length + 1`. */
  readonly texts: readonly string[]
  /** The SQL type of each parameter that has a `jdbcType`. */
  readonly types?: readonly (string | undefined)[]
  /** @throws {SqlSessionError} `invalid-parameter` */
  readonly valuesOf: (parameters: P) => readonly SqlParameter[]
  readonly cache: SharedCache | undefined
  readonly flushCache: boolean
}

/** A statement that reads. Each row becomes an `R`. */
export interface SelectStatement<P, R> extends MappedStatement<P> {
  readonly type: 'select'
  readonly useCache: boolean
  readonly resultMap: ((row: Row) => R) | undefined
}

/** A statement that writes: `insert`, `update` or `delete`. */
export interface UpdateStatement<P> extends MappedStatement<P> {
  readonly type: 'update'
}
