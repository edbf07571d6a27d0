/** JSON in which an integer that a number would round, such as a Snowflake ID, is a bigint. */
import { type Node, type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser'

/** For a file that `JSON.parse` has always read, and that must keep its meaning. */
export interface JsonOptions {
  /** Called with the first name that appears twice in an object, whose last value counts. By default it is thrown. */
  readonly onDuplicate?: (error: SyntaxError) => void
  /** Whether a large integer is rounded to a number. */
  readonly roundsIntegers?: boolean
}

interface Source extends JsonOptions {
  readonly text: string
  /** The first member whose name appears twice. */
  duplicate?: { readonly name: string; readonly offset: number }
}

/** Parses JSON with comments and trailing commas. Throws a `SyntaxError` that names the line and the column. */
export function parseJson(text: string, options: JsonOptions = {}): unknown {
  const errors: ParseError[] = []
  const root = parseTree(text, errors, { allowTrailingComma: true })
  const [first] = errors
  if (first !== undefined) {
    const code = printParseErrorCode(first.error)
    const problem = code.replaceAll(/(?<=.)[A-Z]/g, ' $&').toLowerCase()
    throw errorAt(text, first.offset, problem + hintOf(code, text.charAt(first.offset)))
  }
  const source: Source = { ...options, text }
  const value = root && valueOf(root, source)
  if (source.duplicate !== undefined) {
    const error = errorAt(text, source.duplicate.offset, `"${source.duplicate.name}" appears twice`)
    if (options.onDuplicate === undefined) throw error
    options.onDuplicate(error)
  }
  return value
}

/** The JSON in a response's body, or undefined. */
export function jsonIn(body: string): unknown {
  try {
    const value: unknown = JSON.parse(body)
    return /\d{16}/.test(body) ? parseJson(body) : value
  } catch {
    return undefined
  }
}

/** Like `JSON.stringify`, but a bigint keeps its digits. `onString` gives the JSON of each string value. */
export function jsonOf(
  value: unknown,
  onString: (text: string) => string = JSON.stringify,
): string {
  if (typeof value === 'bigint') return String(value)
  if (typeof value === 'string') return onString(value)
  if (Array.isArray(value)) return `[${value.map((item) => jsonOf(item, onString)).join()}]`
  if (!isRecord(value) || value instanceof Date) return JSON.stringify(value) ?? 'null'
  const members = Object.entries(value)
    .filter(([, member]) => member !== undefined)
    .map(([name, member]) => `${JSON.stringify(name)}:${jsonOf(member, onString)}`)
  return `{${members.join()}}`
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function valueOf(node: Node, source: Source): unknown {
  const { type, children = [], offset, length } = node
  if (type === 'array') return children.map((child) => valueOf(child, source))
  if (type === 'object') {
    const members = new Map<string, unknown>()
    for (const member of children) {
      const [key, value] = member.children ?? []
      const name = String(key?.value)
      if (members.has(name)) source.duplicate ??= { name, offset: member.offset }
      members.set(name, value && valueOf(value, source))
    }
    return Object.fromEntries(members)
  }
  if (source.roundsIntegers === true) return node.value
  const digits = source.text.slice(offset, offset + length)
  return /^-?\d+$/.test(digits) && !Number.isSafeInteger(node.value) ? BigInt(digits) : node.value
}

function hintOf(code: string, character: string): string {
  if (code === 'InvalidEscapeCharacter' || code === 'InvalidUnicode')
    return '. In a path, write / or \\\\'
  if (/['‘“”]/.test(character)) return '. Strings need straight double quotes'
  if (/[，：｛｝【】\u3000]/.test(character)) return `. "${character}" is a full-width character`
  return ''
}

function errorAt(text: string, offset: number, problem: string): SyntaxError {
  const lines = text.slice(0, offset).split(/\r\n?|\n/)
  const column = (lines.at(-1)?.length ?? 0) + 1
  return new SyntaxError(`line ${lines.length}, column ${column}: ${problem}.`)
}
