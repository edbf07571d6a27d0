/** Masks the strings and comments in MariaDB or SQLite statements, so that patterns cannot match inside them. */
import type { SqlDialect } from '@lockstep/drivers'

/** Finds strings, quoted names and comments. The first group has the comments. */
const quotes: Readonly<Record<'mysql' | 'sqlite', RegExp>> = {
  mysql:
    /((?:#|--(?=\s))[^\n]*|\/\*(?!M?!)[\s\S]*?(?:\*\/|$))|'[^'\\]*(?:\\[\s\S][^'\\]*)*'|"[^"\\]*(?:\\[\s\S][^"\\]*)*"|`[^`]*`/g,
  sqlite: /(--[^\n]*|\/\*[\s\S]*?(?:\*\/|$))|'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*\]/g,
}

/** The statement with `"` for each character of a string or a quoted name, and with spaces for comments. */
export function maskSql(sql: string, dialect: SqlDialect): string {
  return sql.replace(dialect === 'mysql' ? quotes.mysql : quotes.sqlite, (found, comment) =>
    (comment === undefined ? '"' : ' ').repeat(found.length),
  )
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
