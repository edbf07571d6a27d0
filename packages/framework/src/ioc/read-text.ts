/**
 * `Number` and `Boolean` look like the way to read a setting or a parameter. But the language's own functions
 * take 'false' for true, and '' for 0. So they stand for strict readers here.
 */

const decimal = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i
const yes = /^(?:true|1|yes|on)$/i
const no = /^(?:false|0|no|off)$/i

/** Whether a value is no value for this reader, so that a fallback applies. */
export function isMissing(value: unknown, read: unknown): boolean {
  if (value === undefined) return true
  return (read === Number || read === Boolean) && typeof value === 'string' && value.trim() === ''
}

/** Applies a reader. Returns `NaN` for a text that is not a number, or not a truth value. */
export function readStrictly<V, T>(value: V, read: (value: V) => T): T | number | boolean {
  if (typeof value !== 'string') return read(value)
  const text = value.trim()
  if ((read as unknown) === Boolean) return yes.test(text) || (no.test(text) ? false : Number.NaN)
  if ((read as unknown) !== Number) return read(value)
  const number = Number(text)
  return decimal.test(text) && Number.isFinite(number) ? number : Number.NaN
}

/** What a reader wants, for the message after it has returned `NaN`. */
export function expectedBy(read: unknown): string {
  return read === Boolean ? 'true or false' : 'a number'
}
