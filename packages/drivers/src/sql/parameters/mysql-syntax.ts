/** Finds the role that MySQL's grammar gives each placeholder. A role never depends on the type of a column. */
import { codeOf } from '../sql-code.ts'

export type Role =
  /** A `LIMIT` or an `OFFSET`, which takes a placeholder but no expression. */
  | 'limit'
  /** A count of a window, or a position in `ORDER BY`. Only a literal works there on every server. */
  | 'constant'
  /** An operand of arithmetic, which the server converts to a number whatever it is. */
  | 'operand'
  /** An operand of a sum or a difference that is only tested, so that nobody sees its type. */
  | 'tested'
  | 'compared'
  /** An argument of `GREATEST` or `LEAST`. */
  | 'ordered'
  /** One of several results that get a common type, as in `COALESCE`. */
  | 'alternative'
  /** A whole column of a result, also of one that `CREATE TABLE` keeps. */
  | 'returned'
  /** The same in a `UNION`. */
  | 'united'
  /** The whole value of a column, in an assignment or an inserted row. */
  | 'stored'
  /** An argument of another function, a date in arithmetic, or the value of a system variable. */
  | 'argument'
  | 'other'

/** A token in lower case, and its offset in the statement. */
export interface Token {
  readonly text: string
  readonly at: number
}

export interface Placeholder {
  /** Its position among the tokens. */
  readonly index: number
  readonly at: number
  readonly role: Role
  /** If it is `ordered`, the SQL of all arguments of that call. */
  readonly call?: string
  /** If it is a column's whole value, the SQL of the assigned column, or its position in the inserted row. */
  readonly column?: string | number
  /** Whether it stands in a place that the scanner does not know, so that its role is only a guess. */
  readonly isGuessed?: boolean
}

export interface Syntax {
  readonly sql: string
  readonly tokens: readonly Token[]
  readonly placeholders: readonly Placeholder[]
}

/** How far the scan has come within one pair of brackets. */
interface Position {
  readonly clause: string
  /** The commas since the clause or the brackets began. */
  readonly commas: number
  /** The index of the first `=` since the last of these commas. */
  readonly equals?: number
}

/** A placeholder, a pair of brackets, or a `CASE` with its `END`. */
interface Term {
  readonly first: number
  last: number
  readonly position: Position
  readonly outer: Term | undefined
}

const words = (text: string): ReadonlySet<string | undefined> => new Set(text.split(' '))
const clauses = words('select from on where by having limit set update returning')
const arithmetic = words('+ - * / % div mod')
const additive = words('+ -')
const conditions = words('on where having')
const comparesNext = words('= < > between and case when')
const comparesPrevious = words('= < > ! not in between like regexp rlike')
const beginsItem = words(
  '( , then else select returning all distinct distinctrow high_priority straight_join sql_small_result sql_big_result sql_buffer_result sql_cache sql_no_cache sql_calc_found_rows',
)
/** Keywords whose brackets hold no arguments. */
const beginsList = words('value values against')
const writes = words('insert replace update')
const beginsAssignment = words('set update ,')
const continuesValue = words('collate is | & ^ + - and or xor')
const matching = words('like regexp rlike')
/** `&&` and `||` are logical. */
const bitOperator = /^(?:[~^]|<<|>>|&(?!&)|\|(?!\|))/
const numericFunctions = words('abs avg ceil ceiling floor mod round sign sum truncate')
const choosingFunctions = words('coalesce if ifnull nullif')
/** The argument of each window function that is a count. */
const counts = new Map(Object.entries({ ntile: 0, nth_value: 1, lag: 1, lead: 1 }))

const [cachedMax, cachedLengthMax] = [500, 4_000]
const cache = new Map<string, Syntax>()

export function syntaxOf(sql: string): Syntax {
  const known = cache.get(sql)
  if (known !== undefined) return known
  const found = codeOf(sql, 'mysql').matchAll(/[\w$.@\x80-\uffff]+|\S/g)
  const tokens = Array.from(found, (one) => ({ text: one[0].toLowerCase(), at: one.index }))
  const texts = tokens.map(({ text }) => text)
  const ofColumn = texts.includes('union') ? 'united' : 'returned'
  const placeholders = placeholdersIn(texts).map((term): Placeholder => {
    const [role, call] = roleOf(texts, term)
    const place = { index: term.first, at: (tokens[term.first] as Token).at }
    const column = role === 'other' || role === 'returned' ? columnOf(sql, tokens, term) : undefined
    if (column !== undefined && !(role === 'returned' && ofColumn === 'united'))
      return { ...place, role: 'stored', column }
    return {
      ...place,
      role: role !== 'returned' ? role : column === undefined ? ofColumn : 'alternative',
      isGuessed: isGuessed(texts, term, role),
      ...(column !== undefined && { column }),
      ...(call && { call: sql.slice(tokens[call.first]?.at, tokens[call.last]?.at) }),
    }
  })
  const syntax = { sql, tokens, placeholders }
  if (cache.size === cachedMax) cache.clear()
  if (sql.length <= cachedLengthMax) cache.set(sql, syntax)
  return syntax
}

function placeholdersIn(texts: readonly string[]): readonly Term[] {
  const placeholders: Term[] = []
  let outer: Term | undefined
  let position: Position = { clause: '', commas: 0 }
  for (const [index, text] of texts.entries()) {
    if (text === '?') placeholders.push({ first: index, last: index, position, outer })
    else if (clauses.has(text)) position = { clause: text, commas: 0 }
    else if (text === ',') position = { clause: position.clause, commas: position.commas + 1 }
    else if (text === '=') position = { equals: index, ...position }
    else if (text === '(' || text === 'case') {
      outer = { first: index, last: index, position, outer }
      position = { clause: '', commas: 0 }
    } else if (outer !== undefined && text === (texts[outer.first] === 'case' ? 'end' : ')')) {
      outer.last = index
      position = outer.position
      outer = outer.outer
    }
  }
  return placeholders
}

type Finding = readonly [role: Role, call?: Term]

function roleOf(texts: readonly string[], term: Term): Finding {
  const { first, last, position, outer } = term
  const [before, after] = [texts[first - 1], texts[last + 1]]
  const { clause, commas, equals } = position
  if (clause === 'limit' || before === 'offset') return ['limit']
  if (texts[first - 2] === 'fetch' || after === 'preceding' || after === 'following')
    return ['constant']
  if (arithmetic.has(after) && texts[last + 2] === 'interval') return ['argument']
  if ((additive.has(before) || additive.has(after)) && isTested(texts, term)) return ['tested']
  if (arithmetic.has(before) || arithmetic.has(after)) return ['operand']
  if (comparesPrevious.has(after)) return ['compared']
  const isAssigned = (clause === 'set' || clause === 'update') && equals === first - 1
  if (isAssigned && setsSystemVariable(texts, equals)) return ['argument']
  if (isAssigned || after === 'collate' || after === 'is') return ['other']
  if (comparesNext.has(before)) return ['compared']
  if (clause === 'by' && first === last && (before === 'by' || before === ',')) return ['constant']
  if (!beginsItem.has(before)) return ['other']
  if (outer !== undefined) return roleOfItem(texts, outer, commas)
  return [clause === 'select' || clause === 'returning' ? 'returned' : 'other']
}

function isGuessed(texts: readonly string[], { first, position }: Term, role: Role): boolean {
  const [before, after] = [texts[first - 1], texts[first + 1]]
  // A test for null and a pattern convert nothing to a number.
  if (role === 'other') return after !== 'is' && !matching.has(before)
  if (role !== 'compared') return false
  // These only look compared: an operand of a bit operator, and a column of the subquery of an `IN`.
  const sides = [`${before}${texts[first - 2]}`, `${after}${texts[first + 2]}`]
  if (sides.some((side) => bitOperator.test(side))) return true
  return position.clause === 'select' && beginsItem.has(before) && !comparesPrevious.has(after)
}

function setsSystemVariable(texts: readonly string[], equals: number): boolean {
  // MariaDB's `SET STATEMENT` has another statement after `FOR`.
  if (texts[0] !== 'set' || texts.lastIndexOf('for', equals) >= 0) return false
  const name = texts[equals - (texts[equals - 1] === ':' ? 2 : 1)] ?? ''
  return !/^@(?!@)/.test(name)
}

/** The column whose whole value a placeholder is. */
function columnOf(sql: string, tokens: readonly Token[], term: Term): string | number | undefined {
  const { first, last, position, outer } = term
  const [verb, before, after] = [0, first - 1, last + 1].map((index) => tokens[index]?.text)
  const isAlone = outer !== undefined && before === '(' && after === ')' && !isRow(outer)
  if (isAlone) return columnOf(sql, tokens, outer)
  const isWrite = writes.has(verb) || (verb === 'with' && position.clause === 'set')
  if (!isWrite || continuesValue.has(after)) return undefined
  if (outer === undefined && position.equals === first - 1) {
    const start = tokens.findLast(({ text }, index) => index < first && beginsAssignment.has(text))
    return start && sql.slice(start.at + start.text.length, tokens[first - 1]?.at)
  }
  if (verb === 'update' || !beginsItem.has(before)) return undefined
  const isInRow = outer === undefined ? position.clause === 'select' : isRow(outer)
  return isInRow ? position.commas : undefined
}

function isRow({ outer, position }: Term): boolean {
  return outer === undefined && position.clause === ''
}

function isTested(texts: readonly string[], { last, position, outer }: Term): boolean {
  if (conditions.has(position.clause) || comparesPrevious.has(texts[last + 1])) return true
  return position.clause === '' && outer !== undefined && isTested(texts, outer)
}

/** The role of a whole argument, list item or result of `CASE`. */
function roleOfItem(texts: readonly string[], group: Term, argument: number): Finding {
  const isCase = texts[group.first] === 'case'
  const name = isCase ? '' : (texts[group.first - 1] ?? '')
  if (name === 'in' || (name === 'nullif' && argument === 1)) return ['compared']
  if (counts.get(name) === argument) return ['constant']
  if (numericFunctions.has(name)) return ['operand']
  if (name === 'greatest' || name === 'least') return ['ordered', group]
  const isChoice = isCase || choosingFunctions.has(name) || texts[group.first + 1] === 'select'
  const isCall =
    /^\w/.test(name) &&
    ![arithmetic, comparesNext, beginsItem, clauses].some((set) => set.has(name))
  if (isCall && !isChoice && name !== 'row') return [beginsList.has(name) ? 'other' : 'argument']
  // The group passes its value on.
  const outside = roleOf(texts, { ...group, first: group.first - Number(isCall) })
  return !isChoice || ['operand', 'tested', 'ordered'].includes(outside[0])
    ? outside
    : ['alternative']
}
