import type { Value } from '../../columns/value.ts'
import { type Decimal, decimalOf } from '../decimal.ts'

/** A floating-point number with more digits has been rounded, so its sums cannot be compared. */
const exactDigitsMax = 15

/** A value as an exact number; `undefined` if it is none. Drivers give the numbers of a DECIMAL column as strings. */
export function amountOf(value: Value | undefined): Decimal | undefined {
  if (typeof value === 'bigint' || Number.isSafeInteger(value))
    return { units: BigInt(value as number), scale: 0 }
  if (typeof value === 'string') return decimalOf(value)
  const isExact = typeof value === 'number' && Number(value.toPrecision(exactDigitsMax)) === value
  return isExact ? decimalOf(String(value)) : undefined
}
