/** Splits an expression into tokens, each with its column. */
import { ExpressionError } from './errors.ts'

/** One token of an expression. `column` is counted from 1. */
export interface Token {
  readonly type: 'number' | 'string' | 'name' | 'variable' | 'operator' | 'end'
  /** The operator or the name, the value of a string, or the digits of a number. */
  readonly text: string
  readonly column: number
}

/** Longer operators come first, because the first match is taken. */
const OPERATORS: readonly string[] = (
  '?.?[ ?.![ ?.^[ ?.$[ .?[ .![ .^[ .$[ ?.[ ?. ?: == != <= >= && || ' +
  '+ - * / % ^ < > ! ? : . , ( ) [ ] { }'
).split(' ')

/** Textual forms of operators, for contexts in which the symbols would need escaping. */
const WORDS: ReadonlyMap<string, string> = new Map([
  ['and', '&&'],
  ['or', '||'],
  ['not', '!'],
  ['eq', '=='],
  ['ne', '!='],
  ['lt', '<'],
  ['le', '<='],
  ['gt', '>'],
  ['ge', '>='],
  ['div', '/'],
  ['mod', '%'],
])

/**
 * Whether a name is an operator or a literal where a value may begin. After a dot, it is a plain
 * name.
 *
 * @example
 * ```ts
 * if (!isReserved('and') || isReserved('land')) throw new Error('and is an operator')
 * ```
 */
export function isReserved(name: string): boolean {
  return WORDS.has(name) || /^(?:true|false|null)$/.test(name)
}

const SPACE = /\s+/y
const NUMBER = /0[xX][0-9a-fA-F]+|\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/y
/** Many scripts write vowels and accents as combining marks, and some need the two joiners. */
const NAME = /#?[\p{L}_$](?:[\p{L}\p{M}\p{N}_$]|\u200c|\u200d)*/uy
const STRING = /'(?:[^']|'')*'|"(?:[^"]|"")*"/y

/** Longer input can overflow the stack of regular expressions. */
const LENGTH_MAX = 1_000_000

function match(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at
  return pattern.exec(text)?.[0]
}

/** Returns the token at `at` and its length in the text. */
function tokenAt(text: string, at: number, afterDot: boolean): readonly [Token, number] {
  const column = at + 1
  const number = match(NUMBER, text, at)
  if (number !== undefined) return [{ type: 'number', text: number, column }, number.length]
  const string = match(STRING, text, at)
  if (string !== undefined) {
    const quote = string.charAt(0)
    const value = string.slice(1, -1).replaceAll(quote + quote, quote)
    return [{ type: 'string', text: value, column }, string.length]
  }
  const name = match(NAME, text, at)
  if (name?.startsWith('#')) {
    return [{ type: 'variable', text: name.slice(1), column }, name.length]
  }
  if (name !== undefined) {
    const operator = afterDot ? undefined : WORDS.get(name)
    const type = operator === undefined ? 'name' : 'operator'
    return [{ type, text: operator ?? name, column }, name.length]
  }
  const operator = OPERATORS.find((candidate) => text.startsWith(candidate, at))
  if (operator !== undefined) return [{ type: 'operator', text: operator, column }, operator.length]
  const problem = /['"]/.test(text.charAt(at))
    ? 'this string is not closed'
    : `unexpected ${text.charAt(at)}`
  throw new ExpressionError('syntax', problem, text, column)
}

/**
 * Splits `text` into tokens from `start` to its end, or to a `}` without an opening `{`.
 *
 * The last token has the type `end` and stands where reading stopped.
 *
 * @throws {ExpressionError} `syntax` at text that is not a token, and `too-long`.
 *
 * @example
 * ```ts
 * const words = tokenize("role == 'leader'").map(({ text }) => text)
 * if (words.join('|') !== 'role|==|leader|') throw new Error(words.join('|'))
 * ```
 */
export function tokenize(text: string, start = 0): readonly Token[] {
  if (text.length > LENGTH_MAX) {
    const problem = `an expression has at most ${LENGTH_MAX} characters`
    throw new ExpressionError('too-long', problem, '', 1)
  }
  const tokens: Token[] = []
  let braceDepth = 0
  let at = start
  for (;;) {
    at += match(SPACE, text, at)?.length ?? 0
    if (at >= text.length) break
    const previous = tokens.at(-1)
    const afterDot = previous?.type === 'operator' && /^\??\.$/.test(previous.text)
    const [token, length] = tokenAt(text, at, afterDot)
    if (token.type === 'operator') {
      if (token.text === '{') braceDepth += 1
      if (token.text === '}' && (braceDepth -= 1) < 0) break
    }
    tokens.push(token)
    at += length
  }
  tokens.push({ type: 'end', text: '', column: at + 1 })
  return tokens
}
