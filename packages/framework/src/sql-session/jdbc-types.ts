import type { SqlDialect } from '@lockstep/drivers'
import { decimalTypeOf, exactTypeOf, isNumeral, numeralOf } from '@lockstep/drivers/internal'
import type { SqlValue } from './data-source.ts'

/** The standard SQL type for each supported `jdbcType` of MyBatis. */
export const sqlTypes: ReadonlyMap<string, string> = new Map([
  ['DECIMAL', 'numeric'],
  ['NUMERIC', 'numeric'],
  ['INTEGER', 'integer'],
  ['BIGINT', 'bigint'],
  ['DOUBLE', 'double precision'],
  ['VARCHAR', 'varchar'],
])

/** An expression with one `?`, and its value. */
type TypedValue = readonly [sql: string, value: SqlValue]

/** Gives a value one of the `sqlTypes`. Returns `undefined` if a cast would change it, as from 'abc' to 0. */
export function typedValue(
  value: SqlValue,
  type: string,
  dialect: SqlDialect | undefined,
): TypedValue | undefined {
  if (value === null) return [dialect === 'mysql' ? '?' : `cast(? as ${type})`, null]
  if (typeof value === 'object' || typeof value === 'boolean') return undefined
  const text = numeralOf(value)
  if (!isNumeral(text) && (type !== 'varchar' || typeof value === 'number')) return undefined
  if ((type === 'integer' || type === 'bigint') && exactTypeOf(text) !== 'signed') return undefined
  if (type === 'double precision' && !Number.isFinite(Number(text))) return undefined
  return dialect === 'mysql' ? mysqlValue(text, type) : [`cast(? as ${type})`, text]
}

function mysqlValue(text: string, type: string): TypedValue | undefined {
  // Unlike a cast, this yields to the collation of a column, as a literal does.
  if (type === 'varchar') return ['concat(?)', text]
  // MySQL 5.7 has no cast to a double.
  if (type === 'double precision') return ['(? + 0e0)', Number(text)]
  // The driver knows where an integer takes no cast, as in a limit.
  if (type !== 'numeric')
    return Number.isSafeInteger(Number(text)) ? ['?', Number(text)] : ['cast(? as signed)', text]
  const decimal = decimalTypeOf(text)
  return decimal === undefined ? undefined : [`cast(? as ${decimal})`, text]
}
