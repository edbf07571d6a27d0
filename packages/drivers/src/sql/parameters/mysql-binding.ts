/**
 * Gives each parameter of a prepared statement a type that suits its value and its role.
 *
 * `mysql2` binds a number as a double, and a bigint as a string. MySQL also keeps a parameter's type from one execution
 * to the next. So the statement states the type of each value, and values of other types get another statement.
 *
 * The values stay out of the SQL. No quoted string means the same under every `sql_mode` and character set, a
 * hexadecimal one lacks the connection's collation, and the text protocol cuts a `FLOAT` to six digits.
 */
import { warnOnce } from '@lockstep/process/internal'
import { hexLiteral } from '../mysql-formats.ts'
import type { SqlValue } from '../port.ts'
import { type Edit, inexactOperands, singleComparisons } from './mariadb-lists.ts'
import type { Placeholder, Role, Syntax } from './mysql-syntax.ts'
import { decimalTypeOf, exactTypeOf, numeralOf } from './numerals.ts'

/** What only the server knows about a statement and its values. */
export interface ServerFacts {
  /** Whether it is known to give a parameter the type of the column that it is compared with. */
  readonly infersTypes: boolean
  /** The calls of `GREATEST` and `LEAST` that order numbers. */
  readonly numericCalls: ReadonlySet<string | undefined>
  /** The placeholders that store a bigint in a `BIT` column. */
  readonly bits: ReadonlySet<Placeholder>
  /** The placeholders in `ORDER BY` and `GROUP BY` whose numbers name no column. */
  readonly invalidPositions: ReadonlySet<Placeholder>
  /** The strings that the connection's character set cannot carry. */
  readonly unencodable: ReadonlySet<SqlValue>
}

export interface Bound {
  readonly sql: string
  readonly values: readonly SqlValue[]
}

/** What replaces a placeholder. A literal has no value. */
type Binding = readonly [sql: string] | readonly [sql: string, value: SqlValue]

/** The server may convert the string to a double, and an id then equals its neighbours. */
const mayBeRounded =
  'a bigint beyond 2^53 is sent as a string to a place where the server may round it, and match other rows. Write #{id, jdbcType=BIGINT} or cast(? as signed) there'

export function bind(syntax: Syntax, values: readonly SqlValue[], facts: ServerFacts): Bound {
  const { sql, placeholders } = syntax
  // The server reports the mismatch.
  if (placeholders.length !== values.length) return { sql, values }
  const edits = facts.infersTypes ? [] : singleComparisons(syntax, values)
  if (mayRound(syntax, values, facts)) warnOnce(mayBeRounded)
  const sent = values.flatMap((value, position) => {
    const placeholder = placeholders[position] as Placeholder
    const { at } = placeholder
    const [text, ...bound]: Binding = facts.unencodable.has(value)
      ? [` ${hexLiteral(String(value))} `]
      : bindingOf(value, roleOf(placeholder, value, facts))
    // A placeholder needs no space after a keyword, but its replacement does.
    const space = /\w/.test(sql.charAt(at - 1)) ? ' ' : ''
    if (text !== '?') edits.push({ start: at, end: at + 1, text: space + text })
    if (value === Infinity && !facts.infersTypes)
      edits.push(...numericComparison(syntax, placeholder))
    return bound
  })
  return { sql: edited(sql, edits), values: sent }
}

/** Whether a bigint that no double holds stands where the server may convert it to one. */
export function mayRound(
  syntax: Syntax,
  values: readonly SqlValue[],
  { infersTypes }: Pick<ServerFacts, 'infersTypes'>,
): boolean {
  const large = syntax.placeholders.filter((_, at) => {
    const value = values[at]
    return typeof value === 'bigint' && !Number.isSafeInteger(Number(value))
  })
  if (large.some(({ isGuessed }) => isGuessed)) return true
  if (large.length === 0 || infersTypes) return false
  const inexact = inexactOperands(syntax)
  return large.some(({ index, role }) => role === 'compared' && inexact.has(index))
}

/**
 * MariaDB converts a number that is compared with a date, and an infinity becomes the zero date. So `starts > ?` would
 * match every row. Adding 0 converts the date to a number instead.
 */
function numericComparison({ tokens }: Syntax, { index, role }: Placeholder): readonly Edit[] {
  if (role !== 'compared') return []
  const textAt = (offset: number): string => tokens[index + offset]?.text ?? ''
  const insert = (offset: number, shift: number, text: string): readonly Edit[] => {
    const start = (tokens[index + offset]?.at ?? 0) + shift
    return [{ start, end: start, text }]
  }
  const [left] = /(?<![<=>])[<>]=?$/.exec([-3, -2, -1].map(textAt).join('')) ?? []
  if (left !== undefined) return insert(-left.length, 0, '+ 0 ')
  const [right] =
    /^[<>]=?(?![<=>]|(?:all|any|some)\()/.exec([1, 2, 3, 4].map(textAt).join('')) ?? []
  return right === undefined ? [] : insert(right.length, 1, ' 0 +')
}

function roleOf(placeholder: Placeholder, value: SqlValue, facts: ServerFacts): Role {
  if (facts.invalidPositions.has(placeholder)) return 'returned'
  if (facts.numericCalls.has(placeholder.call)) return 'operand'
  if (typeof value !== 'bigint' || placeholder.column === undefined) return placeholder.role
  return facts.bits.has(placeholder) ? 'argument' : 'stored'
}

function bindingOf(value: SqlValue, role: Role): Binding {
  if (typeof value === 'string') return stringBinding(value, role)
  if (typeof value === 'number' || typeof value === 'bigint') return numberBinding(value, role)
  // It is 1 or 0 in JSON too, as with Connector/J. Stored documents hold these numbers, which `true` does not match.
  if (typeof value === 'boolean') return ['cast(? as signed)', value ? '1' : '0']
  if (value instanceof Uint8Array) return ['cast(? as binary)', value]
  return value instanceof Date ? ['? /* date */', value] : ['?', value]
}

/**
 * Where a bigint is an integer. Elsewhere it stays a string, which any column compares exactly. An integer would be a
 * position to an `ENUM`, and would be compared with a `VARCHAR` as two doubles, without an index.
 */
const integerRoles: ReadonlySet<Role> = new Set([
  'operand',
  'tested',
  'ordered',
  'alternative',
  'argument',
])

function numberBinding(value: number | bigint, role: Role): Binding {
  const numeral = numeralOf(value)
  if (role === 'limit')
    return ['?', value > Number.MAX_SAFE_INTEGER ? `${Number.MAX_SAFE_INTEGER}` : numeral]
  if (role === 'constant' && Number.isFinite(Number(value))) return [`${numeral} `]
  if (typeof value === 'bigint')
    return (integerRoles.has(role) ? exactBinding(numeral, role) : undefined) ?? ['?', value]
  // MySQL compares an infinity wrongly.
  if (Math.abs(value) === Infinity) return ['(? + 0e0)', Math.sign(value) * Number.MAX_VALUE]
  // A `DECIMAL` would come back as a string. Above 2^53, only a number that is stored needs all its digits.
  const isReturned = role === 'returned' || role === 'united'
  const mayBeStored = role === 'stored' || role === 'argument' || role === 'other'
  const isExact = Math.abs(value) <= (mayBeStored ? 1e20 : Number.MAX_SAFE_INTEGER)
  return (
    (isExact && !isReturned ? exactBinding(numeral, role) : undefined) ?? ['? /* double */', value]
  )
}

/** An integer, a date or a JSON document, which loses nothing if MySQL gives it the type of such a column. */
const typedString = /^(?:0$|-?[1-9]\d*$|\d{4}-\d\d-\d\d|[[{])/

function stringBinding(value: string, role: Role): Binding {
  // The server would convert it to a double, and round the other operand too.
  if (role === 'operand' || role === 'tested')
    return exactBinding(value, role) ?? ['concat(?)', value]
  if ((role !== 'alternative' && role !== 'united') || typedString.test(value)) return ['?', value]
  // In `ifnull(amount, ?)`, MySQL would turn 'none' into 0.
  return [/^-?(?:0|[1-9]\d*)\.\d+$/.test(value) ? '? /* decimal */' : 'concat(?)', value]
}

function exactBinding(numeral: string, role: Role): Binding | undefined {
  // With an integer, `stock - ? >= 0` would be out of range for an unsigned column, instead of false.
  const type = role === 'tested' ? decimalTypeOf(numeral) : exactTypeOf(numeral)
  return type === undefined ? undefined : [`cast(? as ${type})`, numeral]
}

function edited(sql: string, edits: readonly Edit[]): string {
  let [result, done] = ['', 0]
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    result += sql.slice(done, start) + text
    done = end
  }
  return result + sql.slice(done)
}
