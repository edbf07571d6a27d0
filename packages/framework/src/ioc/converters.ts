/**
 * `Number` and `Boolean` are the obvious converters for a property or parameter, but the built-ins turn
 * 'false' into true and '' into 0. `Number` also turns a Snowflake ID into a neighbouring one. So they select strict
 * parsers here.
 */

const decimal = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i
const truePattern = /^(?:true|1|yes|on)$/i
const falsePattern = /^(?:false|0|no|off)$/i

/** Whether this converter treats a value as missing, so that a fallback applies. */
export function isMissing(value: unknown, read: unknown): boolean {
  if (value === undefined) return true
  const isStrict = read === Number || read === Boolean || read === BigInt
  return isStrict && typeof value === 'string' && value.trim() === ''
}

/** Applies a converter. Returns `NaN` for a string that is not a valid number or boolean. */
export function readStrictly<V, T>(value: V, read: (value: V) => T): T | number | boolean {
  const mayRound = typeof value === 'bigint' && (read as unknown) === Number
  if (typeof value !== 'string' && !mayRound) return read(value)
  const text = String(value).trim()
  if ((read as unknown) === Boolean)
    return truePattern.test(text) || (falsePattern.test(text) ? false : Number.NaN)
  if ((read as unknown) !== Number) return read(value)
  const number = Number(text)
  // An exponent asks for a floating-point number.
  const fits = /e/i.test(text)
    ? Number.isFinite(number)
    : Math.abs(number) <= Number.MAX_SAFE_INTEGER
  return decimal.test(text) && fits ? number : Number.NaN
}

/** The expected input of a converter that has refused a value, for error messages. */
export function expectedBy(read: unknown, value: unknown): string {
  if (read === Boolean) return 'true or false'
  return read === Number && decimal.test(String(value).trim()) ? 'a number below 2^53' : 'a number'
}
