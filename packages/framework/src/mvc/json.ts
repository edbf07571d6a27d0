/** JSON in which no integer is rounded. */

/** A string, or a number. */
const literals = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi

/** A bigint becomes its decimal string, because most JSON parsers would round such a number. */
export function jsonOf(value: unknown): string {
  try {
    return JSON.stringify(value) ?? 'null'
  } catch {
    // A replacer makes every value slower, so only this second attempt has one.
    return JSON.stringify(value, (_, part: unknown) =>
      typeof part === 'bigint' ? String(part) : part,
    )
  }
}

/** An integer that a number would round, such as a Snowflake ID from a Java client, becomes a bigint. */
export function parseJson(text: string): unknown {
  const rounded: unknown = JSON.parse(text)
  if (!/\d{16}/.test(text)) return rounded
  // Node 20 does not show a reviver the source of a number.
  const quoted = text.replaceAll(literals, (one) => (isUnsafeInteger(one) ? `"${one}"` : one))
  return quoted.length === text.length ? rounded : withBigInts(rounded, JSON.parse(quoted))
}

function isUnsafeInteger(literal: string): boolean {
  return /^-?\d{16,308}$/.test(literal) && !Number.isSafeInteger(Number(literal))
}

/** Both values have the same shape, but `quoted` has strings in place of the rounded numbers. */
function withBigInts(rounded: unknown, quoted: unknown): unknown {
  if (typeof rounded === 'number' && typeof quoted === 'string') return BigInt(quoted)
  if (typeof rounded !== 'object' || rounded === null) return rounded
  const parts = Object.entries(rounded).map(
    ([key, part]) => [key, withBigInts(part, Reflect.get(quoted as object, key))] as const,
  )
  return Array.isArray(rounded) ? parts.map(([, part]) => part) : Object.fromEntries(parts)
}
