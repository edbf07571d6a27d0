/** Commits one statement durably in PostgreSQL, and leaves no state in the session. */
import { sqlNameCharacter } from '@lockstep/process/internal'
import type { Autocommitted } from './adapter.ts'
import type { SqlResult, TextRow } from './port.ts'
import { codeOf } from './sql-code.ts'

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

const placeholder = new RegExp(String.raw`(?<!${sqlNameCharacter})\$(\d+)`, 'g')

/** Inlines the parameters as literals. */
export function withLiterals(sql: string, values: readonly string[]): string {
  if (values.length === 0) return sql
  const code = codeOf(sql, 'postgres')
  return sql.replaceAll(placeholder, (token, position: string, at: number) => {
    const value = code[at] === '$' ? values[Number(position) - 1] : undefined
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
