/**
 * Finds out what MySQL does with the value of each placeholder.
 *
 * This is not a parser. It looks at the tokens next to a placeholder, and at the brackets and `CASE`s around it.
 */

/** The use of a placeholder's value. */
export type Use =
  /** A `LIMIT` or an `OFFSET`, which takes no expression. */
  | 'limit'
  /** Arithmetic, which converts a string to a double. */
  | 'computed'
  /** An argument of `GREATEST` or `LEAST`. */
  | 'ordered'
  /** One of several results that get a common type, as in `COALESCE`. */
  | 'merged'
  | 'compared'
  /** A whole argument of another function, which keeps its type. */
  | 'passed'
  | 'other'

/** A token in lower case, and its position in the statement. */
export interface Token {
  readonly text: string
  readonly at: number
}

/** A placeholder. `index` is its position among the tokens. */
export interface Place {
  readonly index: number
  readonly use: Use
}

const words = (text: string): ReadonlySet<string | undefined> => new Set(text.split(' '))
const arithmetic = words('+ - * / % div mod')
const comparisons = words('= < > between and when')
const numericFunctions = words('abs avg ceil ceiling floor mod round sign sum truncate')
const mergingFunctions = words('coalesce if ifnull nullif')
const orderingFunctions = words('greatest least')
/** What may stand before a value that is a whole argument, result or column. */
const valueStarts = words('( , then else select')
const takesNoCast = words('ntile nth_value values value row against')
const limits = words('limit offset')

/** `code` has its comments and quoted strings blanked out. */
export function tokensIn(code: string): readonly Token[] {
  return Array.from(code.matchAll(/[\w$.@\P{ASCII}]+|\S/gu), (found) => ({
    text: found[0].toLowerCase(),
    at: found.index,
  }))
}

/** A pair of brackets, or a `CASE` with its `END`. */
interface Group {
  readonly first: number
  last: number
  readonly outer: Group | undefined
}

export function placesIn(tokens: readonly Token[]): readonly Place[] {
  const texts = tokens.map(({ text }) => text)
  const placeholders: Group[] = []
  let open: Group | undefined
  for (const [index, text] of texts.entries()) {
    if (text === '?') placeholders.push({ first: index, last: index, outer: open })
    else if (text === '(' || text === 'case') open = { first: index, last: index, outer: open }
    else if (open !== undefined && text === (texts[open.first] === 'case' ? 'end' : ')')) {
      open.last = index
      open = open.outer
    }
  }
  return placeholders.map((one) => ({
    index: one.first,
    use: isLimit(texts, one.first) ? 'limit' : useOf(texts, one),
  }))
}

function isLimit(texts: readonly string[], index: number): boolean {
  return limits.has(texts[index - 1]) || (texts[index - 1] === ',' && texts[index - 3] === 'limit')
}

function useOf(texts: readonly string[], { first, last, outer }: Group): Use {
  const [before, after] = [texts[first - 1], texts[last + 1]]
  if (arithmetic.has(before) || arithmetic.has(after)) return 'computed'
  if (comparisons.has(before) || ['=', '<', '>', '!', 'in', 'between'].includes(after ?? ''))
    return 'compared'
  if (outer === undefined || !valueStarts.has(before)) return 'other'
  const name = texts[outer.first] === '(' ? texts[outer.first - 1] : undefined
  if (name === 'in') return 'compared'
  if (numericFunctions.has(name)) return 'computed'
  const isCall = mergingFunctions.has(name) || orderingFunctions.has(name)
  const isMerged = isCall || texts[outer.first] === 'case' || texts[outer.first + 1] === 'select'
  const isBracketed = outer.first === first - 1 && outer.last === last + 1 && !isFunction(name)
  if (!isMerged && !isBracketed) return isPassed(name, texts[first - 3]) ? 'passed' : 'other'
  // The group passes the value on, so its own use counts too.
  const outside = useOf(texts, { ...outer, first: outer.first - Number(isCall) })
  if (!isMerged || outside === 'computed' || outside === 'ordered') return outside
  return orderingFunctions.has(name) ? 'ordered' : 'merged'
}

/** A window function's count takes no expression, and a stored value gets its column's type anyway. */
function isPassed(name: string | undefined, beforeLastArgument: string | undefined): boolean {
  if (name === 'lag' || name === 'lead') return beforeLastArgument === ','
  return isFunction(name) && !takesNoCast.has(name)
}

function isFunction(name = ''): boolean {
  return /^\w/.test(name) && ![arithmetic, comparisons, valueStarts].some((set) => set.has(name))
}
