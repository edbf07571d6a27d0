/**
 * In `greatest(column, ?)`, only the column's type says whether a string of digits is a number. As a number it would
 * corrupt a `VARCHAR`, and as a string it would round a `DECIMAL`. So the catalog decides. It is read each time,
 * because a migration may change the answer.
 *
 * In MySQL 8, reading the catalog takes the transaction's snapshot, which a write or a locking read must not do. That
 * server infers the type itself, although with 30 decimal places, so only its plain selects read the catalog.
 */
import { maskSpans, sqlNameCharacter, warn } from '@lockstep/process/internal'
import type { SqlValue, TextRow } from '../port.ts'
import { codeOf } from '../sql-code.ts'
import type { Syntax } from './mysql-syntax.ts'
import { isNumeral } from './numerals.ts'

/** Runs a prepared select on the statement's own connection. */
export type Select = (sql: string, values: readonly string[]) => Promise<readonly TextRow[]>

const numericType = /^(?:(?:tiny|small|medium|big)?int|decimal|float|double)$/i
const plainNumeral = /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/
const maskedName = new RegExp(`"+|${sqlNameCharacter}+`, 'g')
let hasWarned = false

/** The calls of `GREATEST` and `LEAST` that get a numeral as a string, and whose other arguments are numbers. */
export async function numericCallsIn(
  { sql, placeholders }: Syntax,
  values: readonly SqlValue[],
  select: Select,
  infersTypes: () => Promise<boolean>,
): Promise<ReadonlySet<string>> {
  const valuesByCall = new Map<string, SqlValue[]>()
  for (const [position, { call }] of placeholders.entries()) {
    if (call === undefined) continue
    if (!valuesByCall.has(call)) valuesByCall.set(call, [])
    valuesByCall.get(call)?.push(values[position] ?? null)
  }
  const numeric = new Set<string>()
  for (const [call, given] of valuesByCall) {
    const strings = given.filter((value) => typeof value === 'string')
    if (strings.length === 0 || !strings.every(isNumeral)) continue
    const columns = namesIn(call.replaceAll(/\b(?:coalesce|ifnull|greatest|least)\s*\(/gi, '('))
    if (columns.length === 0) {
      const hasText = maskSpans(call, 'mysql', { comment: ' ' }).includes("'")
      if (!hasText && strings.every((one) => plainNumeral.test(one))) numeric.add(call)
    } else if (isPlainSelect(sql) || !(await infersTypes())) {
      const answer = await areNumeric(columns, namesIn(sql), select)
      if (answer === undefined) warnOfUnknownType(call)
      if (answer ?? strings.every(isAmount)) numeric.add(call)
    }
  }
  return numeric
}

/** Where the catalog has no answer, a long integer is taken for a code, such as an order number. */
function isAmount(numeral: string): boolean {
  return plainNumeral.test(numeral) && !/^\d{16,}$/.test(numeral)
}

/** `undefined` if the columns differ or are unknown, as those of a temporary table are. */
async function areNumeric(
  columns: readonly string[],
  names: readonly string[],
  select: Select,
): Promise<boolean | undefined> {
  const own = await typesOf(columns, names, select)
  // An alias stands for some of the statement's other columns.
  const types = own.length > 0 ? own : await typesOf(names, names, select)
  const answers = new Set(types.map((type) => numericType.test(type)))
  return answers.size === 1 ? answers.has(true) : undefined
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
  const masked = maskSpans(sql, 'mysql', { comment: ' ', quoted: '"', marker: ' ' })
  const names = Array.from(masked.matchAll(maskedName)).flatMap(({ 0: word, index }) => {
    if (!word.startsWith('"')) return word
    const quote = sql.charAt(index)
    const inside = sql.slice(index + 1, index + word.length - 1)
    return quote === "'" ? [] : inside.replaceAll(quote + quote, quote)
  })
  return [...new Set(names)].filter((name) => !/^\d*$/.test(name))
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
    `the catalog does not say whether GREATEST or LEAST of ${call}) orders numbers or text. State the parameter's type, as in #{amount, jdbcType=DECIMAL}, or cast it`,
  )
}
