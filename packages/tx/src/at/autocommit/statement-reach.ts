/** Detects statements that may change tables which no trigger covers. */
import type { SqlDialect } from '@lockstep/drivers'
import { TxError } from '../../core/tx-error.ts'
import { maskSql, withoutBrackets } from '../../local/masked-sql.ts'
import type { Outline, Paths, Routine } from './engine.ts'
import { accentless, nameCharacter } from './names.ts'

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

const withClause = /^\s*with\b.*?\)(?=\s*(?:select|insert|replace|update|delete)\b)/is

/** Masks a statement, and blanks out its leading `WITH` clause. MySQL and SQLite allow one before a change. */
export function maskChange(sql: string, dialect: SqlDialect): string {
  const masked = maskSql(sql, dialect)
  if (!/^\s*with\b/i.test(masked)) return masked
  const [{ length } = ''] = withClause.exec(withoutBrackets(masked)) ?? []
  return ' '.repeat(length) + masked.slice(length)
}

/** `undefined` for a statement that begins otherwise, such as a `select`. */
export function targetOf(sql: string, dialect: SqlDialect): Target | undefined {
  const [, ...spans] = target.exec(maskChange(sql, dialect))?.indices ?? []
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
 * Refuses a statement that may change another database, also through a view or a routine. One whose
 * definition is hidden only causes a warning, because an application's user can rarely read definitions.
 *
 * @throws {TxError} `cannot-undo`.
 */
export function refuseOtherDatabases(
  sql: string,
  targets: readonly Target[],
  { names: { database: own, key }, crossDatabasePaths }: Outline,
  warnOnce: (text: string) => void,
): void {
  const other = targets.find(({ database }) => database !== undefined && key(database) !== own)
  if (other !== undefined) {
    const text = `${other.database}.${other.table} is in another database, which needs a resource of its own`
    throw new TxError('cannot-undo', text)
  }
  if (crossDatabasePaths === undefined) return
  const firstOf = ({ views, routines }: Paths): string | undefined =>
    views.find((one) => targets.some(({ table }) => key(table) === key(one))) ??
    routines.find((one) => mentions(sql, own, one))?.name
  const visible = firstOf(crossDatabasePaths.visible)
  if (visible !== undefined) {
    const text = `${visible} may change another database, which needs a resource of its own. Change the tables directly`
    throw new TxError('cannot-undo', text)
  }
  const possible = firstOf(crossDatabasePaths.possible)
  if (possible === undefined) return
  warnOnce(
    `AT cannot read the definition of ${possible}, and cannot undo what it changes in another database. Let this user read it, or declare a routine READS SQL DATA`,
  )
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
