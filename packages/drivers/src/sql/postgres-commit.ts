/** Commits one statement durably in PostgreSQL, and leaves no state in the session. */
import type { Autocommitted } from './adapter.ts'
import type { SqlResult, TextRow } from './port.ts'

/** A string constant that means the same whatever `standard_conforming_strings` is. */
export function postgresLiteral(text: string): string {
  const quoted = `'${text.replaceAll("'", "''")}'`
  return text.includes('\\') ? ` E${quoted.replaceAll('\\', '\\\\')}` : quoted
}

/**
 * The two times are equal only in the first message of a transaction. A stronger setting than `on`, such as
 * `remote_apply`, stays.
 */
const opening = `select (now() = statement_timestamp())::text as alone,
  case when current_setting('synchronous_commit') = 'off' then set_config('synchronous_commit', 'on', true) end`

/** Matches a placeholder, or a token that may contain a false one: a string, quoted name, comment or word. */
const tokens =
  /e'(?:[^'\\]|\\[^]|'')*'|'[^']*'|"[^"]*"|--.*|\/\*[^]*?\*\/|(\$(?:[a-z_]\w*)?\$)[^]*?\1|[a-z_][\w$]*|\$(\d+)/gi

/** Inlines the parameters as literals. */
export function withLiterals(sql: string, values: readonly string[]): string {
  if (values.length === 0) return sql
  return sql.replaceAll(tokens, (token, _, position: string | undefined) => {
    const value = position === undefined ? undefined : values[Number(position) - 1]
    return value === undefined ? token : postgresLiteral(value)
  })
}

/**
 * Sends the setting and the statement in one message, which the server runs as one transaction. So a pooler cannot
 * give them different backends, and no statement of the application comes between them. Such a message takes no
 * parameters.
 */
export async function autocommitted(
  send: (sql: string) => Promise<readonly SqlResult<TextRow>[]>,
  sql: string,
  values: readonly string[] = [],
): Promise<Autocommitted> {
  const results = await send(`${opening};\n${withLiterals(sql, values)}`)
  const result = results.at(-1) as SqlResult<TextRow>
  return { result, isCommitted: results[0]?.rows[0]?.['alone'] !== 'false' }
}
