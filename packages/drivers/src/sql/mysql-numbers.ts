/**
 * Keeps numbers exact in a prepared statement of MySQL or MariaDB.
 *
 * `mysql2` binds a number as a double, and a bigint as a string, which arithmetic converts to a double too. So
 * `balance - ?` would round the balance. Such a placeholder gets a cast, and then works like the literal.
 *
 * A bigint or a string that is only compared keeps its type. Both servers compare a string exactly with any column,
 * but a number with a `VARCHAR` as two doubles, and without its index.
 */
import { type Place, placesIn, type Token, tokensIn, type Use } from './mysql-places.ts'
import type { SqlValue } from './port.ts'
import { codeOf } from './sql-code.ts'

/** A statement with its values. */
interface Bound {
  readonly sql: string
  readonly values: readonly SqlValue[]
}

/** Replaces the characters from `start` to before `end`. */
interface Edit {
  readonly start: number
  readonly end: number
  readonly text: string
}

/** The limits of `DECIMAL`. */
const [digitsMax, scaleMax] = [65, 30]
const decimal = /^[+-]?(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,3}))?$/i

const castUses: Readonly<Record<string, readonly Use[]>> = {
  number: ['computed', 'ordered', 'merged', 'compared', 'passed'],
  bigint: ['computed', 'ordered', 'merged', 'passed'],
  string: ['computed', 'ordered'],
}

/** MySQL keeps a parameter's type `DOUBLE` for later strings, so a statement with a double must be prepared separately. */
const doublePlaceholder = '? /* double */'

/**
 * The same statement, in which no integer and no decimal passes through a double. `infersTypes` is true if the server
 * is known to give a parameter the type of the column that it is compared with.
 */
export function withExactNumbers(
  sql: string,
  values: readonly SqlValue[],
  infersTypes: boolean,
): Bound {
  if (!values.some((value) => typeof value === 'number' || isNumeral(value))) return { sql, values }
  const tokens = tokensIn(codeOf(sql, 'mysql'))
  const places = placesIn(tokens)
  // The server reports the mismatch.
  if (places.length !== values.length) return { sql, values }
  const edits: Edit[] = []
  const sent = values.map((value, position) => {
    const { index, use } = places[position] as Place
    const type = castOf(value, use)
    const { at } = tokens[index] as Token
    // MySQL refuses a double as a limit.
    if (use === 'limit' && isNumeral(value)) return String(value)
    if (type === undefined && typeof value !== 'number') return value
    const text = type === undefined ? doublePlaceholder : `cast(? as ${type})`
    edits.push({ start: at, end: at + 1, text })
    return type === undefined ? value : String(value)
  })
  const longOnes = places.filter((_, position) => !infersTypes && isLong(values[position]))
  edits.push(...comparisonsFor(sql, tokens, new Set(longOnes.map(({ index }) => index))))
  return { sql: edited(sql, edits), values: sent }
}

function isNumeral(value: SqlValue | undefined): value is number | bigint | string {
  if (typeof value === 'number') return Math.abs(value) <= Number.MAX_SAFE_INTEGER
  return typeof value === 'bigint' || (typeof value === 'string' && decimal.test(value))
}

/** Whether a value is sent as a string that a double may not hold. */
function isLong(value: SqlValue | undefined): boolean {
  return typeof value !== 'number' && isNumeral(value) && String(value).length > 15
}

/** The exact type of a value, if it needs one and there is one. */
function castOf(value: SqlValue, use: Use): string | undefined {
  if (!isNumeral(value) || castUses[typeof value]?.includes(use) !== true) return undefined
  const text = String(value)
  // Leading zeros mark a string that is meant to be sorted as one.
  if (use === 'ordered' && /^0\d/.test(text)) return undefined
  const [, whole = '', fraction = '', exponent = '0'] = decimal.exec(text) ?? []
  if (/^[+-]?\d{1,19}$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text))
    return 'signed'
  const scale = Math.max(0, fraction.length - Number(exponent))
  const fits = scale <= scaleMax && whole.length + Number(exponent) + scale <= digitsMax
  return fits ? `decimal(${digitsMax}, ${scale})` : undefined
}

const name = '(?:[\\p{L}\\p{N}_$]+|`[^`]+`)'
/** A column that is the whole left operand. */
const columnAtEnd = new RegExp(
  `(?<=(?:\\b(?:where|and|or|on|having|when|not|select)\\s|[(,])\\s*)(?!not\\s)(${name}(?:\\.${name})*)\\s+(not\\s+)?$`,
  'iu',
)
/** No qualified column with the word before it is longer. */
const lookBehindMax = 400

/**
 * In `IN` and `BETWEEN`, MariaDB compares a `DECIMAL` column with strings as doubles, and so misses rows. Single
 * comparisons are exact whatever the column's type is, and use the same index. They are slower for thousands of values.
 */
function comparisonsFor(
  sql: string,
  tokens: readonly Token[],
  longOnes: ReadonlySet<number>,
): readonly Edit[] {
  if (longOnes.size === 0) return []
  return tokens.flatMap(({ text, at }, index) => {
    const operands = text === 'in' || text === 'between' ? operandsAfter(tokens, index) : []
    if (!operands.some((one) => longOnes.has(one))) return []
    const [whole, column, not] =
      columnAtEnd.exec(sql.slice(Math.max(0, at - lookBehindMax), at)) ?? []
    if (whole === undefined) return []
    const offsets = operands.map((one) => (tokens[one] as Token).at)
    const [first, next] = text === 'in' ? ['=', `or ${column} =`] : ['>=', `and ${column} <=`]
    const opening = `${not === undefined ? '' : 'not '}(${column} ${first} `
    const end = (offsets.at(-1) as number) + 1
    return [
      ...offsets.map((offset, position) => ({
        start: position === 0 ? at - whole.length : (offsets[position - 1] as number) + 1,
        end: offset,
        text: position === 0 ? opening : ` ${next} `,
      })),
      ...(text === 'in' ? [] : [{ start: end, end, text: ')' }]),
    ]
  })
}

/** The indexes of the operands of an `IN` or `BETWEEN`, if each is a lone placeholder. */
function operandsAfter(tokens: readonly Token[], index: number): readonly number[] {
  const textAt = (offset: number): string => tokens[index + offset]?.text ?? ''
  if (textAt(0) === 'between') {
    const isLone = [1, 2, 3].map(textAt).join(' ') === '? and ?' && /^[a-z),;]|^$/.test(textAt(4))
    return isLone && !/^(?:div|mod|collate)$/.test(textAt(4)) ? [index + 1, index + 3] : []
  }
  const operands: number[] = []
  let offset = 1
  for (; textAt(offset) === (offset === 1 ? '(' : ',') && textAt(offset + 1) === '?'; offset += 2)
    operands.push(index + offset + 1)
  return textAt(offset) === ')' ? operands : []
}

function edited(sql: string, edits: readonly Edit[]): string {
  let [result, done] = ['', 0]
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start)) {
    result += sql.slice(done, start) + text
    done = end
  }
  return result + sql.slice(done)
}
