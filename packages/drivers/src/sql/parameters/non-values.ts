/** Values such as `NaN`, for which a database would silently store something else, such as 0 or null. */
import { warnOnce } from '@lockstep/process/internal'
import { DriverError } from '../../driver-error.ts'
import type { SqlDialect, SqlValue } from '../port.ts'
import { codeOf } from '../sql-code.ts'
import { syntaxOf } from './mysql-syntax.ts'

/**
 * Refuses such a value where it could be stored. Elsewhere it causes a warning, because a lookup of
 * `Number('abc')` rightly finds no row.
 *
 * @throws {DriverError} `invalid-parameter`.
 */
export function checkNonValues(
  sql: string,
  values: readonly SqlValue[],
  dialect: SqlDialect,
): void {
  for (const [index, value] of values.entries()) {
    const isInfinite = dialect === 'mysql' && (value === Infinity || value === -Infinity)
    if (isInfinite ? isOpenBound(sql, index, value) : !isNonValue(value, dialect)) continue
    const text = `parameter ${index + 1} is ${String(value)}, which the database cannot represent; check the value, or pass null`
    if (mayBeStored(sql, index, dialect)) throw new DriverError('invalid-parameter', text)
    warnOnce(text)
  }
}

function isNonValue(value: unknown, dialect: SqlDialect): boolean {
  if (Array.isArray(value)) return value.some((item) => isNonValue(item, dialect))
  if (!(value instanceof Date)) return Number.isNaN(value) && dialect !== 'postgres'
  if (Number.isNaN(value.getTime())) return true
  // The last day of 9999 is a common 'never', in UTC as in local time.
  const year = Math.min(value.getUTCFullYear(), value.getFullYear())
  return dialect === 'mysql' && (year < 0 || year > 9999)
}

/** An infinity works in a comparison, as a limit, and in the call that never chooses it. */
function isOpenBound(sql: string, index: number, value: SqlValue): boolean {
  const { role, call, at } = syntaxOf(sql).placeholders[index] ?? {}
  const isUpper = value === Infinity
  if (call === undefined) return role === 'compared' || (role === 'limit' && isUpper)
  return /least\s*$/i.test(sql.slice(0, sql.lastIndexOf(call, at))) === isUpper
}

/** SQLite's comparisons read like MySQL's. PostgreSQL accepts an invalid date nowhere. */
function mayBeStored(sql: string, index: number, dialect: SqlDialect): boolean {
  if (dialect === 'postgres') return true
  const code = codeOf(sql, dialect)
  const isQuery = /^[\s(]*(?:select|with|delete)\b/i.test(code) && !/\b(?:into|set)\b/i.test(code)
  const role = syntaxOf(sql).placeholders[index]?.role
  return !isQuery && role !== 'compared' && role !== 'tested'
}
