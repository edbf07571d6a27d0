/** Detects statements that may change tables which no trigger covers. */
import { TxError } from '../../core/tx-error.ts'
import { maskSql } from '../../local/masked-sql.ts'
import type { Routine } from './engine.ts'
import { accentless, nameCharacter } from './names.ts'
import type { Catalog } from './triggers.ts'

/** The first table that a statement changes, without quotes. */
export interface Target {
  readonly database: string | undefined
  readonly table: string
}

export const name: string = `${nameCharacter}+|"+`
const modifier = 'low_priority|high_priority|delayed|quick|ignore|into|from|or\\s+\\w+'
const target = new RegExp(
  `^\\s*(?:insert|replace|update|delete)\\b(?:\\s+(?:${modifier})\\b)*\\s*(${name})(?:\\s*\\.\\s*(${name}))?`,
  'diu',
)

/** `undefined` for a statement that begins otherwise, such as a `select`. */
export function targetOf(sql: string, quotes: RegExp): Target | undefined {
  const [, ...spans] = target.exec(maskSql(sql, quotes))?.indices ?? []
  const [first, second] = Array.from(spans, (offset) => offset && unquoted(sql.slice(...offset)))
  if (first === undefined) return undefined
  return second === undefined
    ? { database: undefined, table: first }
    : { database: first, table: second }
}

export function unquoted(text: string): string {
  const [quote = ''] = text
  return /["'`[]/.test(quote) ? text.slice(1, -1).replaceAll(quote + quote, quote) : text
}

/**
 * Refuses a statement that mentions a table without up-to-date triggers anywhere, even in a string.
 *
 * @throws {TxError} `cannot-undo`.
 */
export function refuseStaleTables(sql: string, { staleTables }: Catalog): void {
  if (staleTables.size === 0) return
  const words = new Set(wordsIn(sql))
  for (const [alias, table] of staleTables)
    if (wordsIn(alias).every((word) => words.has(word)))
      throw new TxError('cannot-undo', `the table ${table} is new or has changed. Call enable()`)
}

/**
 * Refuses a statement that may change another database, also through a view or a routine.
 *
 * @throws {TxError} `cannot-undo`.
 */
export function refuseOtherDatabases(
  sql: string,
  targets: readonly Target[],
  { names: { database: own, key }, crossDatabasePaths }: Catalog,
): void {
  const other = targets.find(({ database }) => database !== undefined && key(database) !== own)
  if (other !== undefined) {
    const text = `${other.database}.${other.table} is in another database, which needs a resource of its own`
    throw new TxError('cannot-undo', text)
  }
  if (crossDatabasePaths === undefined) return
  const view = crossDatabasePaths.views.find((one) =>
    targets.some(({ table }) => key(table) === key(one)),
  )
  if (view !== undefined) {
    const text = `a change of the view ${view} may reach another database. Change its table, or grant SHOW VIEW if that is in this one`
    throw new TxError('cannot-undo', text)
  }
  const routine = crossDatabasePaths.routines.find((one) => mentions(sql, own, one))
  if (routine === undefined) return
  const text = `${routine.name} may change another database. If it does not, let this user read its definition, or declare it READS SQL DATA`
  throw new TxError('cannot-undo', text)
}

/** Whether SQL that runs in `database` may mention a routine, qualified if it is in another database. */
export function mentions(sql: string, database: string, routine: Routine): boolean {
  const words = new Set(wordsIn(sql))
  const qualifier = routine.database === database ? '' : routine.database
  return wordsIn(`${qualifier}.${routine.name}`).every((word) => words.has(word))
}

function wordsIn(text: string): readonly string[] {
  return accentless(text).match(/[\p{L}\p{N}_$]+/gu) ?? []
}
