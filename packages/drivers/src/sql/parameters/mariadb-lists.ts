import { maskSpans } from '@lockstep/process/internal'
import type { SqlValue } from '../port.ts'
import type { Syntax, Token } from './mysql-syntax.ts'
import { isNumeral } from './numerals.ts'

/** Replaces the characters from `start` to before `end`. */
export interface Edit {
  readonly start: number
  readonly end: number
  readonly text: string
}

/** Whether a value is sent as a string that a double may not hold. */
function isLong(value: SqlValue | undefined): boolean {
  const text = typeof value === 'bigint' ? String(value) : value
  return typeof text === 'string' && text.length > 15 && isNumeral(text)
}

const name = '(?:[\\p{L}\\p{N}_$]+|"+)'
/** A column that is the whole left operand, in masked SQL. */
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
export function singleComparisons(
  { sql, tokens, placeholders }: Syntax,
  values: readonly SqlValue[],
): Edit[] {
  const longOnes = new Set(
    placeholders.filter((_, at) => isLong(values[at])).map(({ index }) => index),
  )
  if (longOnes.size === 0) return []
  const masked = maskSpans(sql, 'mysql', { comment: ' ', quoted: '"' })
  return tokens.flatMap(({ text, at }, index) => {
    const operands = text === 'in' || text === 'between' ? operandsAfter(tokens, index) : []
    if (!operands.some((one) => longOnes.has(one))) return []
    const [whole, maskedColumn = '', not] = columnBefore(masked, at) ?? []
    if (whole === undefined) return []
    const column = sql.slice(at - whole.length, at - whole.length + maskedColumn.length)
    const offsets = operands.map((one) => (tokens[one] as Token).at)
    const [first, next] = text === 'in' ? ['=', `or ${column} =`] : ['>=', `and ${column} <=`]
    const opening = `${not === undefined ? '' : 'not '}(${column} ${first} `
    const end = (offsets.at(-1) as number) + 1
    // Strings and the markers of executable comments are not among the tokens, and the edits would drop them.
    if (/["*]/.test(masked.slice(at, end))) return []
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

/**
 * The indexes of the tokens in the list of each `IN`, and at the bounds of each `BETWEEN`, whose left operand is a row
 * or an expression instead of a column. MariaDB may compare strings as doubles there, also with integers.
 */
export function inexactOperands({ sql, tokens }: Syntax): ReadonlySet<number> {
  const texts = tokens.map(({ text }) => text)
  const masked = maskSpans(sql, 'mysql', { comment: ' ', quoted: '"' })
  const operands = tokens.flatMap(({ text, at }, index) => {
    if ((text !== 'in' && text !== 'between') || columnBefore(masked, at) !== null) return []
    return text === 'in' ? itemsAfter(texts, index) : [index + 1, texts.indexOf('and', index) + 1]
  })
  return new Set(operands)
}

/** The indexes of the tokens in the list of an `IN`. A subquery has comparisons of its own. */
function itemsAfter(texts: readonly string[], index: number): readonly number[] {
  const items: number[] = []
  if (texts[index + 1] !== '(') return items
  for (let at = index + 2, depth = 1; depth > 0 && at < texts.length; at++) {
    if (texts[at] === 'select') break
    depth += Number(texts[at] === '(') - Number(texts[at] === ')')
    items.push(at)
  }
  return items
}

function columnBefore(masked: string, at: number): RegExpExecArray | null {
  return columnAtEnd.exec(masked.slice(Math.max(0, at - lookBehindMax), at))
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
