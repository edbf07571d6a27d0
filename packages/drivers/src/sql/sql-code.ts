import type { SqlDialect } from './port.ts'

const blockComment = String.raw`/\*[^]*?\*/`
const lineComment = String.raw`--[^\n]*`
/** A doubled quote reads as two literals in a row, which hides the same characters. */
const quoted = (quote: string): string => `${quote}[^${quote}]*${quote}`
const escaping = (quote: string): string => String.raw`${quote}(?:[^${quote}\\]|\\[^])*${quote}`
const anyOf = (...forms: readonly string[]): RegExp => new RegExp(forms.join('|'), 'g')

/** MySQL runs a comment that begins with `!`, and needs a space after `--`. */
const mysqlComments = [String.raw`/\*(?!M?!)[^]*?\*/`, String.raw`(?:--\s|#)[^\n]*`, quoted('`')]

/** Each dialect's comments and quoted strings. The next pattern is tried if one leaves a quote open. */
const quotingPatterns: Readonly<Record<SqlDialect, readonly RegExp[]>> = {
  postgres: [
    anyOf(
      blockComment,
      lineComment,
      String.raw`\b[eE](?:${escaping("'")})+`,
      quoted("'"),
      quoted('"'),
      String.raw`(?<![\w$])\$([A-Za-z_]\w*|)\$[^]*?\$\1\$`,
    ),
  ],
  mysql: [
    anyOf(...mysqlComments, escaping("'"), escaping('"')),
    // Under NO_BACKSLASH_ESCAPES.
    anyOf(...mysqlComments, quoted("'"), quoted('"')),
  ],
  sqlite: [anyOf(blockComment, lineComment, quoted("'"), quoted('"'), quoted('`'))],
}

/** Blanks out comments and quoted strings with spaces, which preserves positions. */
export function codeOf(sql: string, dialect: SqlDialect): string {
  let code = sql
  for (const hidden of quotingPatterns[dialect]) {
    code = sql.replaceAll(hidden, (text) => ' '.repeat(text.length))
    if (!/['"]/.test(code)) break
  }
  return code
}
