/** JSON that rounds no integer. One that a `number` cannot hold travels as a string, as in our framework. */

const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g

/** Like `JSON.stringify`, but a bigint becomes its decimal string. */
export function exactJsonOf(value: unknown): string | undefined {
  return JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'bigint' ? String(part) : part,
  )
}

/**
 * Like `JSON.parse`, but an integer beyond `Number.MAX_SAFE_INTEGER` becomes its decimal string.
 *
 * @throws {SyntaxError}
 */
export function parseExactJson(text: string): unknown {
  // The pattern takes linear time only in valid JSON, so this comes first.
  const value: unknown = JSON.parse(text)
  if (!/\d{16}/.test(text)) return value
  const isRounded = (token: string): boolean =>
    /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token))
  return JSON.parse(text.replace(stringOrNumber, (one) => (isRounded(one) ? `"${one}"` : one)))
}
