/**
 * A streaming EDN and JSON parser that writes to a tape, and emits one event at a time. The first key of the
 * file tells which of the two it is: JSON has a string there.
 *
 * The parsers on npm need the whole input, report no line numbers, and round large integers, which makes
 * different writes equal.
 */
import { platform } from '@lockstep/process/internal'
import { Tape } from '../columns/tape.ts'
import { shortened, type Value } from '../columns/value.ts'
import { atomOf, stringOf } from './atoms.ts'
import { type FileLimits, fileLimits, HistoryFileError, checkLength } from './history-file-error.ts'
import { isEnd, RecentTokens, recentLengthMax } from './recent-tokens.ts'
import { type OnEvent, ValueBuilder } from './value-builder.ts'

const newline = 0x0a
const space = 0x20
const quote = 0x22
const comma = 0x2c
const zero = 0x30
const colon = 0x3a
const leftBracket = 0x5b
const backslash = 0x5c
const rightBracket = 0x5d

/** A token that may continue in the next chunk. */
const unfinished = -1
/** An integer with at most this many digits is exact as a number. */
const exactDigitsMax = 15
/** The length of an event is checked at least this often. */
const runLengthMax = 1 << 16

const encoder = new platform.TextEncoder()

export class EventReader {
  readonly #tape: Tape
  readonly #builder: ValueBuilder
  readonly #limits: FileLimits
  readonly #recent = new RecentTokens()
  #bytes = new Uint8Array(0)
  /** The start of a token that the last chunk cut off. */
  #rest = ''
  #line = 1
  #isJson: boolean | undefined
  #isInComment = false
  #isEnding = false
  /** How many characters came before `#rest`, and before the present event. */
  #read = 0
  #eventAt = 0

  constructor(tape: Tape, onEvent: OnEvent, limits: FileLimits = fileLimits) {
    this.#tape = tape
    this.#builder = new ValueBuilder(tape, onEvent, limits)
    this.#limits = limits
  }

  /** The line that the next character is in. */
  get line(): number {
    return this.#line
  }

  /** Whether no event is open. */
  get isBetweenEvents(): boolean {
    return this.#builder.isBetweenEvents && this.#rest === ''
  }

  /** @throws `HistoryFileError` at the first error. */
  push(chunk: string): void {
    const { eventLengthMax, tokenLengthMax } = this.#limits
    // Joining makes one flat string, which is faster to scan than the pair that `+` makes.
    const text = this.#rest === '' ? chunk : [this.#rest, chunk].join('')
    const bytes = this.#bytesOf(text)
    let at = this.#isInComment ? this.#comment(text, 0) : 0
    while (at < text.length) {
      if (this.#builder.isBetweenEvents) this.#eventAt = this.#read + at
      else {
        if (this.#isJson !== undefined && this.#builder.keepsValues)
          at = this.#plainTokens(bytes, at)
        checkLength(this.#read + at - this.#eventAt, eventLengthMax, 'an event', this.#line)
      }
      const end = at < text.length ? this.#token(text, at) : unfinished
      if (end === unfinished) break
      at = end
    }
    this.#read += at
    this.#rest = text.slice(at)
    checkLength(this.#rest.length, tokenLengthMax, 'a string or word', this.#line)
  }

  /** @throws `HistoryFileError` if the text was cut off. */
  end(): void {
    this.#isEnding = true
    this.push('')
    if (this.#rest !== '')
      throw new HistoryFileError('syntax', this.#line, 'a string is not closed')
    this.#builder.end(this.#line)
  }

  /** One byte for each character, because bytes are faster to scan than a string. Beyond ASCII it is 255. */
  #bytesOf(text: string): Uint8Array {
    if (this.#bytes.length < text.length) this.#bytes = new Uint8Array(text.length + 1024)
    const bytes = this.#bytes.subarray(0, text.length)
    if (encoder.encodeInto(text, bytes).read === text.length) return bytes
    for (let i = 0; i < text.length; i++)
      bytes[i] = text.charCodeAt(i) < 128 ? text.charCodeAt(i) : 255
    return bytes
  }

  /**
   * The fast path for a run of the most common tokens: natural numbers, recent words, and vectors. None of
   * them becomes a string. Returns where the first other token begins.
   */
  #plainTokens(bytes: Uint8Array, from: number): number {
    const tape = this.#tape
    const builder = this.#builder
    const recent = this.#recent
    const skipped = this.#isJson === true ? colon : comma
    const last = Math.min(bytes.length - recentLengthMax - 1, from + runLengthMax)
    let at = from
    while (at < last) {
      let code = bytes[at]!
      if (code === space || code === comma || code === skipped) at++
      else if (code >= zero && code < colon) {
        let number = 0
        let end = at
        for (; code >= zero && code < colon && end - at < exactDigitsMax; code = bytes[++end]!)
          number = 10 * number + (code - zero)
        if (code !== space && !isEnd(code)) break
        tape.pushNumber(number)
        at = code === space ? end + 1 : end
      } else if (code === leftBracket) {
        builder.open('[', this.#line)
        at++
      } else if (code === rightBracket) {
        if (!builder.closeVector()) break
        at++
      } else {
        const slot = recent.find(bytes, at)
        if (slot === -1) break
        tape.push(recent.words[slot]!)
        at += recent.lengths[slot]!
        if (bytes[at] === space) at++
      }
    }
    return at
  }

  /** Consumes one token, and returns where the next one begins. */
  #token(text: string, at: number): number {
    const character = text[at]!
    switch (character) {
      case ':':
        return this.#isJson === true ? at + 1 : this.#atom(text, at)
      case '[':
      case '(':
      case '{':
        this.#builder.open(character, this.#line)
        break
      case ']':
      case ')':
      case '}':
        this.#builder.close(character, this.#line)
        break
      case '\n':
        this.#line++
        break
      case ' ':
      case ',':
      case '\t':
      case '\r':
      case '\uFEFF':
        break
      case '"':
        return this.#string(text, at)
      case ';':
        return this.#comment(text, at)
      case '#':
        return this.#dispatch(text, at)
      default:
        return this.#atom(text, at)
    }
    return at + 1
  }

  #comment(text: string, at: number): number {
    const end = text.indexOf('\n', at)
    this.#isInComment = end === -1
    return end === -1 ? text.length : end
  }

  #string(text: string, at: number): number {
    let lines = 0
    for (let end = at + 1; end < text.length; end++) {
      const code = text.charCodeAt(end)
      if (code === newline) lines++
      else if (code === backslash && text.charCodeAt(end + 1) !== newline) end++
      else if (code === quote) {
        checkLength(end + 1 - at, this.#limits.tokenLengthMax, 'a string or word', this.#line)
        this.#add(text, at, end + 1)
        this.#line += lines
        return end + 1
      }
    }
    return unfinished
  }

  /** After `#` comes a set, a discarded value, a special number, or a tag. The value of a tag stands for itself. */
  #dispatch(text: string, at: number): number {
    const next = text[at + 1]
    if (next === '#') return this.#atom(text, at)
    if (next === '{') this.#builder.open('#{', this.#line)
    else if (next === '_') this.#builder.discardNext()
    else if (next !== "'") return this.#endOfWord(text, at)
    return at + 2
  }

  #atom(text: string, at: number): number {
    const end = this.#endOfWord(text, at)
    if (end !== unfinished) this.#add(text, at, end)
    return end
  }

  /** Adds the value of a string with its quotes, or of a bare token. */
  #add(text: string, at: number, end: number): void {
    const tape = this.#tape
    const position = tape.length
    const token = text.slice(at, end)
    const value = this.#valueOf(token)
    if (this.#builder.isAtFirstKey) this.#isJson ??= token.startsWith('"')
    tape.pushValue(value)
    if (this.#isJson !== undefined && tape.length === position + 1)
      this.#recent.add(this.#bytes, at, end, tape.items[position]!)
    this.#builder.added(position, this.#line)
  }

  #valueOf(token: string): Value {
    const isJson = this.#isJson === true
    const value = token.startsWith('"') ? stringOf(token.slice(1, -1)) : atomOf(token, isJson)
    if (value !== undefined) return value
    const text = `${JSON.stringify(shortened(token, 30))} is not a value of ${isJson ? 'JSON' : 'EDN'}`
    throw new HistoryFileError('syntax', this.#line, text)
  }

  #endOfWord(text: string, at: number): number {
    // A character such as \( may begin with a delimiter.
    let end = Math.min(text.length, at + (text.charCodeAt(at) === backslash ? 2 : 1))
    while (end < text.length && !isEnd(text.charCodeAt(end))) end++
    checkLength(end - at, this.#limits.tokenLengthMax, 'a string or word', this.#line)
    return end === text.length && !this.#isEnding ? unfinished : end
  }
}

/**
 * Reads one value in EDN, such as `nil`, `0` or `[1 2]`.
 *
 * @throws `HistoryFileError` if the text is not exactly one value.
 * @internal
 */
export function readValue(text: string): Value {
  const [tape, values]: [Tape, Value[]] = [new Tape(), []]
  const reader = new EventReader(tape, (at) => values.push(tape.valueAt(at)))
  reader.push(`[${text}\n]`)
  reader.end()
  if (values.length !== 1) throw new HistoryFileError('syntax', 1, 'expected exactly one value')
  return values[0]!
}
