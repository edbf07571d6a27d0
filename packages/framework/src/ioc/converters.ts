/**
 * `Number` and `Boolean` are the obvious converters for a property or parameter, but the built-ins turn
 * 'false' into true and '' into 0. So they select strict parsers here.
 */

const decimal = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i
const truePattern = /^(?:true|1|yes|on)$/i
const falsePattern = /^(?:false|0|no|off)$/i

/** Whether this converter treats a value as missing, so that a fallback applies. */
export function isMissing(value: unknown, read: unknown): boolean {
  if (value === undefined) return true
  return (read === Number || read === Boolean) && typeof value === 'string' && value.trim() === ''
}

/** Applies a converter. Returns `NaN` for a string that is not a valid number or boolean. */
export function readStrictly<V, T>(value: V, read: (value: V) => T): T | number | boolean {
  if (typeof value !== 'string') return read(value)
  const text = value.trim()
  if ((read as unknown) === Boolean)
    return truePattern.test(text) || (falsePattern.test(text) ? false : Number.NaN)
  if ((read as unknown) !== Number) return read(value)
  const number = Number(text)
  return decimal.test(text) && Number.isFinite(number) ? number : Number.NaN
}

/** The expected input of a converter, for error messages. */
export function expectedBy(read: unknown): string {
  return read === Boolean ? 'true or false' : 'a number'
}
