/** Parses single EDN and JSON tokens. An invalid token gives `undefined`. */
import type { Value } from '../columns/value.ts'
import { decimalOf, decimalText } from './decimal.ts'

/** Reading a longer integer would take quadratic time. */
const digitsMax = 1_000

const literals: ReadonlyMap<string, Value> = new Map<string, Value>([
  ['true', true],
  ['false', false],
  ['nil', null],
  ['null', null],
  ['##Inf', Number.POSITIVE_INFINITY],
  ['##-Inf', Number.NEGATIVE_INFINITY],
  ['##NaN', Number.NaN],
])

const characters: ReadonlyMap<string, string> = new Map(
  Object.entries({
    newline: '\n',
    return: '\r',
    space: ' ',
    tab: '\t',
    formfeed: '\f',
    backspace: '\b',
  }),
)

/** A number, a literal, or in EDN also a keyword, a symbol or a character. */
export function atomOf(token: string, isJson: boolean): Value | undefined {
  if (token.startsWith(':')) return token.length > 1 ? token.slice(1) : undefined
  if (/^[-+]?\d/.test(token)) return token.length > digitsMax ? undefined : numberOf(token)
  const literal = literals.get(token)
  if (literal !== undefined || isJson || token.startsWith('##')) return literal
  if (!token.startsWith('\\')) return /^[\p{L}*!_?$%&=<>/.+'-]/u.test(token) ? token : undefined
  const name = token.slice(1)
  return /^.$/su.test(name)
    ? name
    : (characters.get(name) ?? (/^u\w{4}$/.test(name) ? stringOf(token) : undefined))
}

function numberOf(token: string): Value | undefined {
  if (/^[-+]?\d{1,15}$/.test(token)) return Number(token) || 0
  const [, sign, digits] = /^([-+]?)(\d+|0[xX][\da-fA-F]+)N?$/.exec(token) ?? []
  if (digits !== undefined) {
    const integer = sign === '-' ? -BigInt(digits) : BigInt(digits)
    return Number.isSafeInteger(Number(integer)) ? Number(integer) : integer
  }
  if (/^[-+]?\d+(?:\.\d*)?(?:[eE][-+]?\d+)?M?$/.test(token)) return fractionOf(token)
  // A ratio stays text, because a number would round it.
  return /^[-+]?\d+\/\d+$/.test(token) ? token : undefined
}

/** A number where that loses no digit, and otherwise its digits as a `bigint` or as text. */
function fractionOf(token: string): Value | undefined {
  const isExact = token.endsWith('M')
  const digits = isExact ? token.slice(0, -1) : token
  // A floating-point number is printed with up to 17 digits, and denotes the nearest double.
  const isSafe = Math.abs(Number(digits)) <= Number.MAX_SAFE_INTEGER
  if (!isExact && isSafe && digits.replaceAll(/^[-+0.]+|\.|[eE].*/g, '').length <= 17)
    return Number(digits)
  const decimal = decimalOf(digits)
  if (decimal === undefined) return undefined
  const text = decimalText(decimal)
  if (!text.includes('.')) return numberOf(text)
  const rounded = decimalOf(String(Number(text)))
  return rounded !== undefined && decimalText(rounded) === text ? Number(text) : text
}

const escapes: ReadonlyMap<string, string> = new Map(
  Object.entries({ n: '\n', r: '\r', t: '\t', f: '\f', b: '\b' }),
)

/** Unescapes a string literal's contents. Unknown escapes stay, as in the patterns that Clojure prints. */
export function stringOf(inner: string): string {
  if (!inner.includes('\\')) return inner
  return inner.replaceAll(/\\(u[\da-fA-F]{4}|.)/gs, (whole, name: string) => {
    if (name.length > 1) return String.fromCharCode(Number.parseInt(name.slice(1), 16))
    return escapes.get(name) ?? ('"\\/'.includes(name) ? name : whole)
  })
}
