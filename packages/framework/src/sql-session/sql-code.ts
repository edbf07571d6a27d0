import type { SqlDialect } from '@lockstep/drivers'

const blockComment = String.raw`/\*[^]*?\*/`
const lineComment = String.raw`--[^\n]*`
/** A doubled quote reads as two quoted texts in a row, which hides the same characters. */
const quoted = (quote: string): string => `${quote}[^${quote}]*${quote}`
const escaping = (quote: string): string => String.raw`${quote}(?:[^${quote}\\]|\\[^])*${quote}`
const anyOf = (...forms: readonly string[]): RegExp => new RegExp(forms.join('|'), 'g')

/** MySQL runs a comment that begins with `!`, and needs a space after `--`. */
const mysqlComments = [String.raw`/\*(?!M?!)[^]*?\*/`, String.raw`(?:--\s|#)[^\n]*`, quoted('`')]

/** What hides its content in each dialect. A later reading counts if the one before leaves a quote open. */
const readings: Readonly<Record<SqlDialect, readonly RegExp[]>> = {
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

/** The SQL with a space for each character of its comments and quoted texts, so that positions stay. */
export function codeOf(sql: string, dialect: SqlDialect): string {
  let code = sql
  for (const hidden of readings[dialect]) {
    code = sql.replaceAll(hidden, (text) => ' '.repeat(text.length))
    if (!/['"]/.test(code)) break
  }
  return code
}
