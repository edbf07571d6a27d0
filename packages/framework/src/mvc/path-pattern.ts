/**
 * Patterns for the paths of requests.
 *
 * | part | what it matches |
 * |---|---|
 * | `?` | one character |
 * | `*` | any characters of one segment |
 * | `{name}` | at least one character of one segment, as a variable |
 * | `{name:[a-z]+}` | the same, if it has this form |
 * | `/**` at the end | any number of segments, also none |
 *
 * A segment with several variables or stars matches at most 255 characters.
 */
import { ResponseStatusError } from './response-status-error.ts'

/** Tokenizes a segment into variables, wildcards and literals. */
const tokenPattern = /\{(\w+)(?::((?:[^{}]|\{[^{}]*\})+))?\}|[?*]|[^{}?*]+/g

const catchAll = '/**'
const lengthMax = 255
/** A character outside of the Basic Multilingual Plane is two code units. */
const oneCharacter = '(?:[\\ud800-\\udbff][\\udc00-\\udfff]|[^\\ud800-\\udbff])'

/** A segment with wildcards. Its variables are named groups. */
interface WildcardSegment {
  readonly expression: RegExp
  /** The name of the variable, if the segment is nothing but `{name}`. */
  readonly soleVariable: string | undefined
  /** Whether a segment of more than `lengthMax` characters is never tried. */
  readonly isBounded: boolean
}

/** A compiled path pattern. */
export class PathPattern {
  readonly text: string
  /** The names of its variables. */
  readonly variables: readonly string[]
  readonly #segments: readonly (string | WildcardSegment)[]
  /** Whether more segments may follow. */
  readonly isPrefix: boolean

  /** @throws {SyntaxError} if the text is not a pattern. */
  constructor(text: string) {
    if (!text.startsWith('/')) throw new SyntaxError(`the path pattern '${text}' must begin with /`)
    this.text = text
    this.isPrefix = text.endsWith(catchAll)
    const start = this.isPrefix ? text.slice(0, -catchAll.length) : text
    this.#segments = segmentsIn(start).map((segment) => segmentOf(segment, text))
    this.variables = Array.from(start.matchAll(tokenPattern)).flatMap(([, name]) => name ?? [])
    if (new Set(this.variables).size < this.variables.length) {
      throw new SyntaxError(`the path pattern '${text}' has a variable twice`)
    }
  }

  /** Whether only one path matches, which is the text itself. */
  get isLiteral(): boolean {
    return !this.isPrefix && this.#segments.every((segment) => typeof segment === 'string')
  }

  /** The text of each segment, or `undefined` for one with a wildcard. */
  get literals(): readonly (string | undefined)[] {
    return this.#segments.map((segment) => (typeof segment === 'string' ? segment : undefined))
  }

  /** Returns the variables, or `undefined` if the path does not match. The segments are decoded. */
  match(path: readonly string[]): Readonly<Record<string, string>> | undefined {
    const { length } = this.#segments
    if (this.isPrefix ? path.length < length : path.length !== length) return undefined
    let variables: Record<string, string> = {}
    let at = 0
    for (const segment of this.#segments) {
      const text = path[at++] as string
      if (typeof segment === 'string') {
        if (segment !== text) return undefined
        continue
      }
      if (segment.soleVariable !== undefined && text !== '') {
        variables[segment.soleVariable] = text
        continue
      }
      const found = segment.expression.exec(text)
      if (found === null) return undefined
      if (found.groups !== undefined) variables = { ...variables, ...found.groups }
    }
    return variables
  }

  /** Whether the path matches, or has a segment that is too long to tell. A guard must not let that one pass. */
  mayMatch(path: readonly string[]): boolean {
    const { length } = this.#segments
    if (this.isPrefix ? path.length < length : path.length !== length) return false
    return this.#segments.every((segment, at) => {
      const text = path[at] as string
      if (typeof segment === 'string') return segment === text
      return (segment.isBounded && text.length > lengthMax) || segment.expression.test(text)
    })
  }
}

/**
 * Splits a path into its decoded segments. A `%2F` stays within its segment.
 *
 * @throws {ResponseStatusError} 400 if the path is malformed.
 */
export function segmentsOf(path: string): readonly string[] {
  // `split` calls into the engine's runtime, which takes several times as long as this loop.
  const segments: string[] = []
  let start = 0
  for (let end = path.indexOf('/'); end !== -1; end = path.indexOf('/', start)) {
    segments.push(path.slice(start, end))
    start = end + 1
  }
  segments.push(path.slice(start))
  try {
    return path.includes('%') ? segments.map(decodeURIComponent) : segments
  } catch (cause) {
    throw new ResponseStatusError(400, 'the path is malformed', { cause })
  }
}

/**
 * Sorts the most specific pattern first, by the rules of Spring's `AntPathMatcher`:
 *
 *     /a/b   /a/b*   /a/{id}   /a/*   /a/**   /**
 *
 * Returns 0 for patterns of which neither is more specific.
 */
export function bySpecificity(one: PathPattern, other: PathPattern): number {
  const [a, b] = [specificityOf(one.text), specificityOf(other.text)]
  if (a.isPrefix || b.isPrefix) {
    return (
      Number(a.isPrefix) - Number(b.isPrefix) || b.length - a.length || a.wildcards - b.wildcards
    )
  }
  return a.wildcards - b.wildcards || b.length - a.length || a.stars - b.stars
}

function specificityOf(text: string): {
  readonly isPrefix: boolean
  /** Variables count as one character. */
  readonly length: number
  readonly wildcards: number
  readonly stars: number
} {
  const short = segmentsIn(text)
    .map((segment) =>
      segment.replaceAll(tokenPattern, (token) => (token.startsWith('{') ? '{' : token)),
    )
    .join('/')
  return {
    isPrefix: text.endsWith(catchAll),
    length: short.length,
    wildcards: short.replaceAll(/[^{*]/g, '').length,
    stars: short.replaceAll(/[^*]/g, '').length,
  }
}

/** Splits a pattern at its slashes, but not within braces. */
function segmentsIn(text: string): readonly string[] {
  const segments = ['']
  let depth = 0
  for (const character of text) {
    if (character === '{') depth++
    if (character === '}') depth--
    if (character === '/' && depth === 0) segments.push('')
    else segments[segments.length - 1] += character
  }
  return segments
}

function segmentOf(segment: string, pattern: string): string | WildcardSegment {
  const found = [...segment.matchAll(tokenPattern)]
  if (found.map(([token]) => token).join('') !== segment || segment.includes('**')) {
    throw new SyntaxError(`the path pattern '${pattern}' has a malformed segment '${segment}'`)
  }
  if (!/[{?*]/.test(segment)) return segment
  const form = found.map(([token, name, constraint = '.+']) => {
    if (name !== undefined) return `(?<${name}>${constraint})`
    if (token === '*') return '.*'
    return token === '?' ? oneCharacter : token.replaceAll(/[\\^$.+|()[\]]/g, '\\$&')
  })
  // With k wildcards, a segment of n characters takes up to n^k steps, and the client chooses n.
  const wildcards = found.filter(([token, name]) => token === '*' || name !== undefined).length
  const isBounded = wildcards > 1
  const bound = isBounded ? `(?!.{${lengthMax + 1}})` : ''
  const expression = new RegExp(`^${bound}(?:${form.join('')})$`, 's')
  return { expression, isBounded, soleVariable: /^\{(?!__proto__)(\w+)\}$/.exec(segment)?.[1] }
}
