/** Lets a role without the privilege to create anything find out that there is nothing to create. */
import { messageOf } from '@lockstep/process/async'
import { maskSpans, sqlNameCharacter } from '@lockstep/process/internal'
import { DriverError } from '../driver-error.ts'
import { isPermissionDenied, sqlFailureOf } from './failures.ts'
import type { SqlDialect, SqlRunner } from './port.ts'
import { codeOf } from './sql-code.ts'

/** An object that a statement creates, and a query that has a row if it exists. */
interface Lookup {
  readonly object: string
  readonly sql: string
  readonly values?: readonly string[]
}

const name = `((?:${sqlNameCharacter}|[."])+)`
const creating = (form: string): RegExp =>
  new RegExp(`^create\\s+${form.replaceAll(' ', '\\s+')}`, 'di')
const relation = creating(`(table|sequence) if not exists ${name}`)
const schema = creating(`schema if not exists ${name}`)
const index = creating(`(?:unique )?index if not exists ${name} on ${name}`)

/**
 * Resolves if everything that `sql` creates exists already. `denial` is the server's refusal to run it.
 *
 * @throws {DriverError} `missing-privilege`.
 */
export async function requireExisting(
  runner: Pick<SqlRunner, 'dialect' | 'query'>,
  sql: string,
  denial: unknown,
): Promise<void> {
  for (const statement of statementsIn(sql, runner.dialect)) {
    const lookup = lookupOf(statement, runner.dialect)
    if (lookup !== undefined && (await finds(runner, lookup))) continue
    const problem =
      lookup === undefined
        ? 'the schema must change, and this role may not change it'
        : `${lookup.object} is missing or hidden from this role, which may not create it`
    const text = `${problem} (${messageOf(denial)}). Make the same call once as the owner of the schema, and grant this role the use of what it creates`
    throw new DriverError('missing-privilege', text, { cause: denial })
  }
}

function finds(runner: Pick<SqlRunner, 'query'>, { sql, values }: Lookup): Promise<boolean> {
  return runner.query(sql, values).then(
    ({ rows }) => rows.length > 0,
    (error: unknown) => {
      const failure = sqlFailureOf(error)
      if (isPermissionDenied(error) || failure === 'missing-table') return false
      throw error
    },
  )
}

/** The statements of a script, without the comments before them. */
function statementsIn(sql: string, dialect: SqlDialect): readonly string[] {
  return Array.from(codeOf(sql, dialect).matchAll(/[^\s;][^;]*/g), ({ 0: code, index: start }) =>
    sql.slice(start, start + code.length),
  )
}

/** Matches a pattern against the masked statement, and returns the original text of its groups. */
function capture(pattern: RegExp, statement: string, dialect: SqlDialect): readonly string[] {
  const masked = maskSpans(statement, dialect, { comment: ' ', quoted: '"' })
  const [, ...groups] = pattern.exec(masked)?.indices ?? []
  return groups.map((offsets) => statement.slice(...(offsets ?? [0, 0])))
}

/** `undefined` for a statement that does more than create a missing object. */
function lookupOf(statement: string, dialect: SqlDialect): Lookup | undefined {
  const [kind, table] = capture(relation, statement, dialect)
  if (table === undefined) return dialect === 'postgres' ? postgresLookupOf(statement) : undefined
  const object = `the ${kind?.toLowerCase()} ${table}`
  return dialect === 'postgres'
    ? { object, sql: 'select 1 where to_regclass($1) is not null', values: [table] }
    : { object, sql: `select count(*) from ${table} where 1 = 0` }
}

function postgresLookupOf(statement: string): Lookup | undefined {
  const [namespace] = capture(schema, statement, 'postgres')
  if (namespace !== undefined) {
    const sql = 'select 1 where to_regnamespace($1) is not null'
    return { object: `the schema ${namespace}`, sql, values: [namespace] }
  }
  const [key, table] = capture(index, statement, 'postgres')
  if (key !== undefined && table !== undefined) {
    const sql = `select 1 from pg_index join pg_class on oid = indexrelid
      where indrelid = to_regclass($2) and relname = (parse_ident($1))[1]`
    return { object: `the index ${key}`, sql, values: [key, table] }
  }
  return undefined
}
