import { DriverError } from '../../driver-error.ts'
import type { SqlDialect, SqlValue } from '../port.ts'

/**
 * Refuses the values for which a database would silently store something else, such as 0 or null.
 *
 * @throws {DriverError} `invalid-parameter`.
 */
export function refuseNonValues(values: readonly SqlValue[], dialect: SqlDialect): void {
  const index = values.findIndex((value) => isNonValue(value, dialect))
  if (index >= 0) throw nonValueError(values[index], index)
}

export function nonValueError(value: unknown, index: number): DriverError {
  const text = `parameter ${index + 1} is ${String(value)}, which the database cannot represent; check the value, or pass null`
  return new DriverError('invalid-parameter', text)
}

function isNonValue(value: unknown, dialect: SqlDialect): boolean {
  if (Array.isArray(value)) return value.some((item) => isNonValue(item, dialect))
  if (!(value instanceof Date)) return Number.isNaN(value) && dialect !== 'postgres'
  if (Number.isNaN(value.getTime())) return true
  // The last day of 9999 is a common 'never', in UTC as in local time.
  const year = Math.min(value.getUTCFullYear(), value.getFullYear())
  return dialect === 'mysql' && (year < 0 || year > 9999)
}
