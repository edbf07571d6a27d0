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

/**
 * An expression that makes the commit of its statement flush the whole log, unless that is on disk already.
 *
 * A commit waits for the disk only if its own transaction has written to the log. But `nextval` logs 32 values at
 * once, and that record may belong to a transaction that is still open. An empty message is the smallest write.
 */
export const forcedFlush = `case when pg_current_wal_flush_lsn() < pg_current_wal_insert_lsn()
  or current_setting('synchronous_standby_names') <> ''
  then pg_logical_emit_message(true, 'lockstep', ''::text) end`

/** A placeholder, or what may look like one inside: a string, a quoted name, a comment, or a word. */
const tokens =
  /e'(?:[^'\\]|\\[^]|'')*'|'[^']*'|"[^"]*"|--.*|\/\*[^]*?\*\/|(\$(?:[a-z_]\w*)?\$)[^]*?\1|[a-z_][\w$]*|\$(\d+)/gi

/** Writes the values into a statement. */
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
