import { inferRules } from './infer-rules.ts'
import { type LexicalRules, SqlLexer, type SqlSpan } from './lexer.ts'

/**
 * Overwrites each span with the character for its type, so that a pattern cannot match inside it. All offsets stay
 * valid. A type without a character is kept, and so is a quote that never closes, which must not hide code from a check.
 */
export function maskSpans(
  sql: string,
  dialect: LexicalRules['dialect'],
  fills: Readonly<Partial<Record<SqlSpan['type'], string>>>,
): string {
  const lexer = new SqlLexer(sql, inferRules(sql, dialect))
  let masked = ''
  for (let span = lexer.nextSpan(0); span !== undefined; span = lexer.nextSpan(span.end)) {
    const { type, start, end, isClosed } = span
    const fill = type === 'quoted' && !isClosed ? undefined : fills[type]
    if (fill !== undefined) masked += sql.slice(masked.length, start) + fill.repeat(end - start)
  }
  return masked + sql.slice(masked.length)
}
