/**
 * A value in a history file. EDN is read as its JSON equivalent would be: keywords, symbols and characters
 * become strings, lists become arrays, and the keys of maps become strings. A set becomes a sorted array. An
 * integer beyond 2^53 becomes a `bigint`.
 */
export type Value = null | boolean | number | bigint | string | readonly Value[] | ValueMap

/** A map of EDN, or an object of JSON. */
export interface ValueMap {
  readonly [key: string]: Value | undefined
}

export function isList(value: unknown): value is readonly Value[] {
  return Array.isArray(value)
}

export function isMap(value: unknown): value is ValueMap {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** A value in EDN. Two values have the same text only if they are equal. */
export function ednOf(value: Value | undefined): string {
  if (value === null || value === undefined) return 'nil'
  if (typeof value === 'string') {
    return /^[A-Za-z][\w.-]*$/.test(value) ? `:${value}` : JSON.stringify(value)
  }
  if (isList(value)) return `[${value.map(ednOf).join(' ')}]`
  if (!isMap(value)) return String(value)
  const pairs = Object.keys(value)
    .sort()
    .map((key) => `${/^-?\d+$/.test(key) ? key : ednOf(key)} ${ednOf(value[key])}`)
  return `{${pairs.join(', ')}}`
}

/** Truncates a string for a message, without splitting a surrogate pair. */
export function shortened(text: string, lengthMax = 60): string {
  return text.length > lengthMax
    ? `${text.slice(0, lengthMax).replace(/[\ud800-\udbff]$/, '')}…`
    : text
}

/** Converts a number or boolean to its string, or back. Many drivers return one for the other. */
export function retyped(value: Value): Value | undefined {
  if (typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean')
    return String(value)
  if (value === 'true' || value === 'false') return value === 'true'
  if (typeof value !== 'string' || !/^-?\d{1,100}(?:\.\d{1,100})?$/.test(value)) return undefined
  return value.includes('.') || Number.isSafeInteger(Number(value)) ? Number(value) : BigInt(value)
}

/** As a keyword, the string "true" would be hard to tell from the boolean. */
function quoted(value: Value): string {
  return shortened(typeof value === 'string' ? JSON.stringify(value) : ednOf(value))
}

/** The error message for keys or ids that differ only in type. */
export function mixedText(one: Value, other: Value): string {
  return `both ${quoted(one)} and ${quoted(other)} occur. Record both with one type`
}

/** The error message for a value that was written with one type and read with another. */
export function typeMismatchText(read: Value, written: Value): string {
  return `${quoted(read)} is read, but ${quoted(written)} was written. Record both with one type`
}
