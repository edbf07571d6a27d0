/**
 * In `greatest(column, ?)`, only the column's type says whether a string of digits is a number. As a number it would
 * corrupt a `VARCHAR`, and as a string it would round a `DECIMAL`. So the catalog decides. It is read each time,
 * because a migration may change the answer.
 *
 * In MySQL 8, reading the catalog takes the transaction's snapshot, which a write or a locking read must not do. That
 * server infers the type itself, although with 30 decimal places, so only its plain selects read the catalog.
 */
import { warn } from '@lockstep/process/internal'
import type { SqlValue, TextRow } from '../port.ts'
import { codeOf } from '../sql-code.ts'
import type { Syntax } from './mysql-syntax.ts'
import { isNumeral } from './numerals.ts'

/** Runs a prepared select on the statement's own connection. */
export type Select = (sql: string, values: readonly string[]) => Promise<readonly TextRow[]>

const numericType = /^(?:(?:tiny|small|medium|big)?int|decimal|float|double)$/i
let hasWarned = false

/** The calls of `GREATEST` and `LEAST` that get a numeral as a string, and whose other arguments are numbers. */
export async function numericCallsIn(
  { sql, placeholders }: Syntax,
  values: readonly SqlValue[],
  select: Select,
  infersTypes: () => Promise<boolean>,
): Promise<ReadonlySet<string>> {
  const calls = new Set<string>()
  const withNumbers = new Set<string>()
  for (const [position, { call }] of placeholders.entries()) {
    if (call === undefined) continue
    const value = values[position]
    if (typeof value === 'string' && isNumeral(value)) calls.add(call)
    if (typeof value === 'number' || typeof value === 'bigint') withNumbers.add(call)
  }
  for (const call of calls) {
    const columns = namesIn(call.replaceAll(/\b(?:coalesce|ifnull|greatest|least)\s*\(/gi, '('))
    if (columns.length > 0 && !isPlainSelect(sql) && (await infersTypes())) {
      calls.delete(call)
      continue
    }
    const types = columns.length === 0 ? [] : await typesOf(columns, namesIn(sql), select)
    const answers = new Set(types.map((type) => numericType.test(type)))
    const hasNumber = withNumbers.has(call) || /[(,]\s*-?\d/.test(codeOf(call, 'mysql'))
    if (columns.length === 0) answers.add(hasNumber)
    if (answers.size !== 1) warnOfUnknownType(call)
    if (answers.size !== 1 || answers.has(false)) calls.delete(call)
  }
  return calls
}

function isPlainSelect(sql: string): boolean {
  const code = codeOf(sql, 'mysql')
  return (
    /^[\s(]*(?:select|with)\b/i.test(code) &&
    !/\b(?:update|delete|(?:for|in)\s+share)\b/i.test(code)
  )
}

/** Every word that may be the name of a database, a table or a column. */
function namesIn(sql: string): readonly string[] {
  const found = sql.matchAll(/'[^']*'|`([^`]+)`|[\w$\P{ASCII}]+/gu)
  const names = Array.from(found, ([word, quoted]) => quoted ?? word)
  return [...new Set(names)].filter((name) => !/^'|^\d+$/.test(name))
}

async function typesOf(
  columns: readonly string[],
  names: readonly string[],
  select: Select,
): Promise<readonly string[]> {
  const listOf = (items: readonly string[]): string => items.map(() => '?').join()
  const sql = `select distinct data_type as type from information_schema.columns
    where table_schema in (database(), ${listOf(names)}) and table_name in (${listOf(names)})
    and column_name in (${listOf(columns)})`
  return (await select(sql, [...names, ...names, ...columns])).map((row) => row['type'] ?? '')
}

function warnOfUnknownType(call: string): void {
  if (hasWarned) return
  hasWarned = true
  warn(
    `the catalog does not say whether GREATEST or LEAST of ${call}) orders numbers, so a string of digits stays a string. State its type, as in #{amount, jdbcType=DECIMAL}, or cast it`,
  )
}
