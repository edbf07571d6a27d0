/** Masks the strings and comments in a statement, so that patterns cannot match inside them. */
import type { SqlDialect } from '@lockstep/drivers'
import { maskSpans } from '@lockstep/process/internal'

/**
 * The statement with `"` for each character of a string or a quoted name, and with spaces for comments. An executable
 * comment stays, with its markers.
 */
export function maskSql(sql: string, dialect: SqlDialect): string {
  return maskSpans(sql, dialect, { comment: ' ', quoted: '"' })
}

/** Blanks out everything in parentheses. */
export function withoutBrackets(masked: string): string {
  let depth = 0
  return masked.replace(/[()]|[^()]+/g, (part) => {
    if (part === '(') depth++
    else if (part === ')') depth--
    else if (depth > 0) return ' '.repeat(part.length)
    return part
  })
}
