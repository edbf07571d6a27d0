import { addHiddenColumns, takeHiddenColumns } from '../../local/hidden-columns.ts'
import type { LocalTransaction } from '../../local/postgres/local-transaction.ts'
import { jsonRows } from '../../local/postgres/postgres-client.ts'
import { TxError } from '../../core/tx-error.ts'
import { lockingSelectIn } from './locking-select.ts'

/** A statement in the forms that a session takes: SQL with values, or a `pg` query config. */
type Statement = readonly [
  sql: string | { readonly text: string; readonly name?: string },
  ...rest: unknown[],
]

interface KeyedTable {
  readonly alias: string
  readonly key: readonly string[]
}

const keysOf = `
select quote_ident(alias) as alias, lockstep.key_of(relation) as key
from json_to_recordset($1::json) given(schema text, name text, alias text)
cross join to_regclass(coalesce(quote_ident(schema) || '.', '') || quote_ident(name)) relation
where relation is not null and lockstep.key_of(relation) <> '{}'`

/**
 * Checks the form of a statement.
 *
 * @throws {TxError} `invalid-option` for a cursor: it could not wait for a lock.
 */
export function checkForm(statement: readonly unknown[]): Statement {
  const [sql] = statement
  const isQuery =
    typeof sql === 'string' || (typeof sql === 'object' && sql !== null && 'text' in sql)
  const isPlain = isQuery && !(typeof sql === 'object' && 'submit' in sql)
  if (isPlain) return statement as unknown as Statement
  const text = 'a session with undo records takes a SQL string or a query config, and no cursor'
  throw new TxError('invalid-option', text)
}

export function textOfStatement([sql]: Statement): string {
  return typeof sql === 'string' ? sql : sql.text
}

/**
 * Makes a `SELECT … FOR UPDATE` wait until the rows are globally committed. It gets a last column that fails
 * if another transaction has changed the row and has not ended. Callers do not see this column.
 *
 * Returns a function that runs the statement. All other statements stay as they are.
 */
export async function withGlobalLockCheck(
  { connection, own }: Pick<LocalTransaction, 'connection' | 'own'>,
  statement: Statement,
): Promise<() => Promise<unknown>> {
  const run = connection.query.bind(connection) as (...any: readonly unknown[]) => Promise<unknown>
  const select = await lockingSelectIn(textOfStatement(statement))
  if (select === undefined) return () => run(...statement)
  const tables = await jsonRows<KeyedTable>(own, keysOf, [JSON.stringify(select.tables)])
  const checks = tables.map(({ alias, key }) => {
    const columns = key.map((column) => `${alias}.${column}`).join(', ')
    return `lockstep.check_row(${alias}.tableoid, row(${columns}))`
  })
  if (checks.length === 0) return () => run(...statement)
  const text = addHiddenColumns(textOfStatement(statement), 'postgres', checks, select.start)
  const [sql, ...rest] = statement
  const changed = typeof sql === 'string' ? text : { ...sql, ...renamed(sql), text }
  return async () => {
    const result = await run(changed, ...rest)
    takeHiddenColumns(result, checks.length)
    return result
  }
}

/** A prepared statement has one text for each name. */
function renamed({ name }: { readonly name?: string }): { readonly name?: string } {
  return name === undefined ? {} : { name: `${name} checked` }
}
