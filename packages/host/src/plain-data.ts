import { messageLevelsMax } from '@lockstep/process'
import { EncodedValue } from './codec.ts'

/**
 * Returns whether a decoded value is plain data with at most this many levels.
 *
 * msgpack can also describe dates, sets, errors and cycles. A protocol does not expect them, and
 * some of them cannot be encoded again.
 */
export function isPlainData(value: unknown, levels: number = messageLevelsMax): boolean {
  if (typeof value !== 'object') return typeof value !== 'symbol'
  return value === null || (levels > 0 && hasPlainParts(value, levels - 1))
}

/** Separate, so that the JIT can inline the check for primitives into these loops. */
function hasPlainParts(value: object, levels: number): boolean {
  if (Array.isArray(value)) {
    for (const item of value) if (!isPlainData(item, levels)) return false
    return true
  }
  if (Object.getPrototypeOf(value) !== Object.prototype)
    return value instanceof EncodedValue || value instanceof Uint8Array
  const fields = value as Readonly<Record<string, unknown>>
  for (const name in fields) if (!isPlainData(fields[name], levels)) return false
  return true
}
