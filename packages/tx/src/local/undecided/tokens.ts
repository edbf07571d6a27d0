/** Splits SQL of all three dialects into tokens, with a group for each pair of parentheses. It rejects nothing. */
import type { SqlDialect } from '@lockstep/drivers'
import { asciiLowercase } from '../ascii-lowercase.ts'

export interface Token {
  readonly type: 'name' | 'literal' | 'parameter' | 'symbol' | 'group'
  /** Its source. A name has one part for each qualifier. */
  readonly parts: readonly string[]
  /** An unquoted, unqualified name in lower case, or a symbol. Otherwise empty. */
  readonly word: string
  readonly isAfterSpace: boolean
  /** The index of a parameter's value, or its name. */
  readonly key?: number | string
  readonly children: Tokens
}

export type Tokens = readonly Token[]

/** Deeper parentheses stay symbols, which bounds every recursion. */
const depthMax = 64
const none: Tokens = []

const quoted = (quote: string): string => `(?:${quote}[^${quote}]*${quote})+`
const escaping = (quote: string): string =>
  String.raw`(?:${quote}[^${quote}\\]*(?:\\[^][^${quote}\\]*)*${quote})+`

function patternOf(comment: string, text: string, name: string, parameter: string): RegExp {
  const letter = String.raw`[\w$\P{ASCII}]`
  const forms = [
    String.raw`(?<space>\s+|${comment}|/\*[^]*?(?:\*/|$))`,
    String.raw`(?<literal>${text}|\d+(?:\.\d*)?(?:e[+-]?\d+)?(?!${letter}))`,
    `(?<parameter>${parameter})`,
    `(?<name>${name}|${letter}+)`,
    String.raw`::|\|\||[<>=!]+|[^]`,
  ]
  return new RegExp(forms.join('|'), 'giu')
}

const patterns: Readonly<Record<SqlDialect, RegExp>> = {
  postgres: patternOf(
    '--.*',
    String.raw`e${escaping("'")}|[xb]?${quoted("'")}|\$(?<tag>[a-z_]\w*|)\$[^]*?(?:\$\k<tag>\$|$)`,
    quoted('"'),
    String.raw`\$\d+`,
  ),
  mysql: patternOf(
    String.raw`(?:#|--(?=\s)).*`,
    `[xbn]?${escaping("'")}`,
    `${quoted('`')}|${escaping('"')}`,
    String.raw`\?+|:\w+`,
  ),
  sqlite: patternOf(
    '--.*',
    `x?${quoted("'")}`,
    String.raw`${quoted('`')}|${quoted('"')}|\[[^\]]*\]`,
    String.raw`\?\d*`,
  ),
}

/** `values` are needed only for the names that `mysql2` puts in the place of `??`. */
export function tokensOf(sql: string, dialect: SqlDialect, values: unknown): Tokens {
  const top: Token[] = []
  const open = [top]
  let [depth, parameters, isAfterSpace] = [0, 0, false]
  const tokenOf = (type: Token['type'], text: string, word = '', children = none): Token => ({
    type,
    parts: [text],
    word,
    isAfterSpace,
    children,
  })
  for (const { 0: text, groups = {} } of sql.matchAll(patterns[dialect])) {
    const list = open.at(-1) ?? top
    if (groups['literal'] !== undefined) list.push(tokenOf('literal', text))
    else if (groups['name'] !== undefined)
      pushName(list, tokenOf('name', text, isQuoted(text) ? '' : asciiLowercase(text)))
    else if (groups['parameter'] !== undefined) {
      const number = /\d/.test(text) ? Number(text.slice(1)) - 1 : parameters++
      const name: unknown =
        text === '??' ? (Array.isArray(values) ? values[number] : values) : undefined
      if (typeof name === 'string')
        pushName(list, { ...tokenOf('name', text), parts: name.split('.').map(inBackticks) })
      else
        list.push(
          Object.assign(tokenOf('parameter', text), {
            key: text[0] === ':' ? text.slice(1) : number,
          }),
        )
    } else if (text === '(' && depth++ < depthMax) {
      const children: Token[] = []
      list.push(tokenOf('group', text, '', children))
      open.push(children)
    } else if (text === ')' && --depth < depthMax) open.pop()
    else if (groups['space'] === undefined) list.push(tokenOf('symbol', text, text))
    isAfterSpace = groups['space'] !== undefined
  }
  return top
}

function pushName(list: Token[], name: Token): void {
  const qualifier = list.at(-2)
  if (list.at(-1)?.word !== '.' || qualifier?.type !== 'name') list.push(name)
  else list.splice(-2, 2, { ...qualifier, word: '', parts: [...qualifier.parts, ...name.parts] })
}

const isQuoted = (part: string): boolean => /^["`[]/.test(part)

/** Quotes a name for MySQL or SQLite. */
export function inBackticks(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``
}

/** A part of a name without its quotes. */
export function bare(part = ''): string {
  const [quote = ''] = part
  return isQuoted(part) ? part.slice(1, -1).replaceAll(quote + quote, quote) : part
}

/** Whether two parts may be the same name. */
export function isAlike(one: string | undefined, other: string | undefined): boolean {
  return bare(one).toLowerCase() === bare(other).toLowerCase()
}

/** Splits a list at some words, which it leaves out. */
export function splitAt(tokens: Tokens, ...words: readonly string[]): readonly Tokens[] {
  const lists: Token[][] = [[]]
  for (const token of tokens)
    if (words.includes(token.word)) lists.push([])
    else lists.at(-1)?.push(token)
  return lists
}

/** Whether a group holds a statement. */
export function isSubquery({ children: [first, second] }: Token): boolean {
  if (first?.type === 'group') return /^(?:union|intersect|except)$/.test(second?.word ?? '')
  return /^(?:select|with|insert|update|delete)$/.test(first?.word ?? '')
}

/** The operands of a condition's outermost ANDs. */
export function conjunctsOf(tokens: Tokens): readonly Tokens[] {
  const [first] = tokens
  if (first === undefined) return []
  if (tokens.length === 1 && first.type === 'group' && !isSubquery(first))
    return conjunctsOf(first.children)
  const lists: Token[][] = [[]]
  let [cases, isBetween] = [0, false]
  for (const token of tokens) {
    if (token.word === 'case') cases++
    else if (token.word === 'end' && cases > 0) cases--
    const word = cases > 0 ? '' : token.word
    if (word === 'or' || word === 'xor' || word === '||') return [tokens]
    if (word === 'and' && !isBetween) lists.push([])
    else lists.at(-1)?.push(token)
    if (word === 'and' || word === 'between') isBetween = word === 'between'
  }
  return lists.length === 1 ? lists : lists.flatMap(conjunctsOf)
}

/** SQL that is put together from strings and from a statement's tokens. */
export type Fragment = readonly (string | Token)[]

/** The text of a fragment. A column loses its schema. `parameter` returns the text for each parameter, in order. */
export function textOf(fragment: Fragment, parameter: (token: Token) => string): string {
  const sourceOf = (token: Token): string => {
    if (token.type === 'group') return `(${textOf(token.children, parameter)})`
    return token.type === 'parameter' ? parameter(token) : token.parts.slice(-2).join('.')
  }
  return fragment
    .map((one) => (typeof one === 'string' ? one : (one.isAfterSpace ? ' ' : '') + sourceOf(one)))
    .join('')
}
