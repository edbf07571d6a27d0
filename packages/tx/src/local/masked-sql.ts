/** Masks the strings and comments in MariaDB or SQLite statements, so that patterns cannot match inside them. */

/** Finds strings, quoted names and comments. The first group has the comments. */
export const quotes: Readonly<Record<'mysql' | 'sqlite', RegExp>> = {
  mysql:
    /((?:#|--(?=\s))[^\n]*|\/\*(?!M?!)[\s\S]*?(?:\*\/|$))|'[^'\\]*(?:\\[\s\S][^'\\]*)*'|"[^"\\]*(?:\\[\s\S][^"\\]*)*"|`[^`]*`/g,
  sqlite: /(--[^\n]*|\/\*[\s\S]*?(?:\*\/|$))|'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*\]/g,
}

/** The statement with `"` for each character of a string or a quoted name, and with spaces for comments. */
export function maskSql(sql: string, quoted: RegExp): string {
  return sql.replace(quoted, (found, comment) =>
    (comment === undefined ? '"' : ' ').repeat(found.length),
  )
}
