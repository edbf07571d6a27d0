/**
 * Values such as `NaN` or an invalid date, which a database cannot represent. It would silently take them for something
 * else, such as 0 or the zero date, so that `starts > ?` would match every row.
 */
import { maskSpans, warnOnce } from '@lockstep/process/internal'
import { DriverError } from '../../driver-error.ts'
import type { SqlDialect, SqlValue } from '../port.ts'
import { codeOf } from '../sql-code.ts'
import { type Placeholder, type Syntax, syntaxOf } from './mysql-syntax.ts'

/** Where a value stands in its statement. */
interface Use {
  readonly role: Placeholder['role'] | undefined
  /** The nearest tokens on each side, without spaces between symbols. Earlier items of a list are left out. */
  readonly before: string
  readonly after: string
  /** Whether it is within something like `coalesce` or `not exists`, where null can make a condition true. */
  readonly mayMatchAsNull: boolean
}

const handlesNull = /(?:\b(?:coalesce|ifnull|isnull|nullif|nvl|i?if|all|not exists)\(|\bcase)$/
const nullSafeEquality = /(?:<=>|\bis|\bnot distinct from|(?<![<>!])=(?:coalesce|ifnull)\()$/
const inequality = /(?:<>|!=|\bnot in\()$/
const nullSafeInequality = /\bis (?:not|distinct from)$/
const ordering = /(?:(?<![<=])[<>]=?|\bbetween|\band)$/
/** Each sorts after all dates with a year of four digits. SQLite compares them as text. */
const endOfTime = { mysql: '9999-12-31 23:59:59.999999', sqlite: '9999-12-31T23:59:59.999Z' }

/**
 * Returns the values to send. In a condition, a non-value is replaced by one that matches no row, with a warning,
 * because a lookup of `Number('abc')` rightly finds nothing.
 *
 * @throws {DriverError} `invalid-parameter` if a non-value could be stored, or could make a write match rows.
 */
export function replaceNonValues(
  sql: string,
  values: readonly SqlValue[],
  dialect: SqlDialect,
): readonly SqlValue[] {
  const first = values.findIndex((value) => isNonValue(value, dialect))
  if (first < 0) return values
  if (dialect === 'postgres') throw refusal(first, values[first])
  // Without its comments and quoted text, SQLite's SQL reads like MySQL's.
  const code = maskSpans(sql, dialect, { comment: ' ', quoted: '~', marker: ' ' })
  const syntax = syntaxOf(code)
  const uses = findUses(syntax)
  const mayStore =
    !/^[\s(]*(?:select|with|delete|table)\b/i.test(code) || /\b(?:into|set)\b/i.test(code)
  const isWrite = mayStore || /\bdelete\b/i.test(code)
  return values.map((value, index) => {
    if (!isNonValue(value, dialect) || isOpenBound(syntax, index, value)) return value
    const use = uses[index] ?? { role: undefined, before: '', after: '', mayMatchAsNull: true }
    if (isFarFuture(value)) {
      const isBound = ordering.test(use.before) || /^(?:<(?!=?>)|>|between\b)/.test(use.after)
      if (isBound && use.role === 'compared') return endOfTime[dialect]
      if (dialect === 'sqlite') return value
    } else if (value instanceof Date && (dialect === 'sqlite' || value.getTime() < 0))
      throw refusal(index, value)
    const isStored = mayStore && !['compared', 'tested', 'constant'].includes(use.role ?? '')
    const replacement = isStored ? undefined : chooseReplacement(value, use, isWrite, dialect)
    if (replacement === undefined) throw refusal(index, value)
    warnOnce(describe(index, value))
    return replacement
  })
}

/** PostgreSQL has a `NaN`, so it is sent. But it is greater than every number, which few callers expect. */
export function warnOfOrderedNaN(sql: string, values: readonly SqlValue[]): void {
  if (!values.includes(Number.NaN)) return
  if (/(?<![<=-])[<>](?!>)|\bbetween\b/i.test(codeOf(sql, 'postgres')))
    warnOnce(
      'a parameter is NaN, which PostgreSQL takes for greater than every number; check the value',
    )
}

function describe(index: number, value: SqlValue | undefined): string {
  return `parameter ${index + 1} is ${String(value)}, which the database cannot represent; check the value, or pass null`
}

function refusal(index: number, value: SqlValue | undefined): DriverError {
  return new DriverError('invalid-parameter', describe(index, value))
}

function isNonValue(value: unknown, dialect: SqlDialect): boolean {
  if (Array.isArray(value)) return value.some((item) => isNonValue(item, dialect))
  if (typeof value === 'number')
    return dialect === 'mysql'
      ? !Number.isFinite(value)
      : dialect === 'sqlite' && Number.isNaN(value)
  if (!(value instanceof Date)) return false
  if (Number.isNaN(value.getTime())) return true
  return (
    (dialect !== 'postgres' && isFarFuture(value)) ||
    (dialect === 'mysql' && earlierYear(value) < 0)
  )
}

/** The last day of 9999 is a common 'never', in UTC as in local time. */
function earlierYear(date: Date): number {
  return Math.min(date.getUTCFullYear(), date.getFullYear())
}

function isFarFuture(value: SqlValue): boolean {
  return value instanceof Date && earlierYear(value) > 9999
}

/** An infinity works in a comparison, as a limit, and in the call that never chooses it. */
function isOpenBound({ sql, placeholders }: Syntax, index: number, value: SqlValue): boolean {
  const isUpper = value === Infinity
  if (!isUpper && value !== -Infinity) return false
  const { role, call, at } = placeholders[index] ?? {}
  if (call === undefined) return role === 'compared' || (role === 'limit' && isUpper)
  return /least\s*$/i.test(sql.slice(0, sql.lastIndexOf(call, at))) === isUpper
}

/** `undefined` if no value is safe. Usually it is null, with which no comparison is true. */
function chooseReplacement(
  value: SqlValue,
  use: Use,
  isWrite: boolean,
  dialect: SqlDialect,
): SqlValue | undefined {
  const { role, before, after, mayMatchAsNull } = use
  if (value === Infinity || value === -Infinity) return value
  // Null would switch off an optional filter, as in `? is null or id = ?`.
  if (role === 'limit' || /^is (?:not )?null\b/.test(after)) return 0
  const isEquality = nullSafeEquality.test(before) || /^(?:<=>|is (?!not\b|distinct\b))/.test(after)
  // SQLite itself takes `NaN` for null, so that `<>` is never true there.
  const isInequality =
    dialect === 'mysql'
      ? inequality.test(before) || /^(?:<>|!=|not in\b|is not\b)/.test(after)
      : nullSafeInequality.test(before) || /^is\b/.test(after)
  // An infinity differs from every finite number, as `NaN` does.
  if (Number.isNaN(value) && (isEquality || (isInequality && !isWrite))) return Infinity
  if (isWrite) return isEquality || isInequality || mayMatchAsNull ? undefined : null
  const isPassedOn = role === 'returned' || role === 'united' || role === 'alternative'
  return isEquality || (Number.isNaN(value) && isPassedOn) ? value : null
}

function findUses({ tokens, placeholders }: Syntax): readonly Use[] {
  const between = (start: number, end: number): string =>
    tokens
      .slice(Math.max(0, start), end)
      .map(({ text }) => text)
      .join(' ')
      .replaceAll(/\B | \B/g, '')
  const uses: Use[] = []
  const groups: (Pick<Use, 'before' | 'mayMatchAsNull'> & { readonly closing: string })[] = []
  for (const [index, { text }] of tokens.entries()) {
    const group = groups.at(-1)
    const mayMatchAsNull = group?.mayMatchAsNull ?? false
    if (text === group?.closing) groups.pop()
    else if (text === '(' || text === 'case') {
      const before = between(index - 3, index + 1)
      const excludesSubquery = /^not in\((?:select|with)$/.test(between(index - 2, index + 2))
      groups.push({
        before,
        mayMatchAsNull: mayMatchAsNull || handlesNull.test(before) || excludesSubquery,
        closing: text === '(' ? ')' : 'end',
      })
    } else if (text === '?') {
      const before =
        tokens[index - 1]?.text === ',' ? (group?.before ?? '') : between(index - 4, index)
      const after = between(index + 1, index + 4)
      uses.push({ role: placeholders[uses.length]?.role, before, after, mayMatchAsNull })
    }
  }
  return uses
}
