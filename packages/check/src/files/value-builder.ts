import {
  atomTag,
  integerTag,
  keyText,
  listTag,
  mapTag,
  setTag,
  type Tape,
  tagMask,
} from '../columns/tape.ts'
import { ednOf, shortened, type Value } from '../columns/value.ts'
import { type FileLimits, HistoryFileError } from './history-file-error.ts'

/** How a collection begins. */
export type Opening = '[' | '(' | '{' | '#{'

/** Called with an event's offset on the tape. It must remove what it does not keep. */
export type OnEvent = (at: number, line: number) => void

interface Frame {
  /** `undefined` for the file itself. */
  opening: Opening | undefined
  line: number
  /** The offset of its head on the tape. */
  at: number
  /** Whether its items are events, which are passed to `onEvent`. */
  holdsEvents: boolean
  /** How many of the next values follow a `#_`. */
  discards: number
}

/** The keys of a map with at most this many are compared pair by pair. */
const fewKeys = 16

/** Puts tokens together on a tape. The values of a file are its events, and so are the items of a list around them. */
export class ValueBuilder {
  readonly #tape: Tape
  readonly #onEvent: OnEvent
  readonly #limits: FileLimits
  /** One reusable frame per depth. */
  readonly #frames: Frame[] = [
    { opening: undefined, line: 1, at: 0, holdsEvents: true, discards: 0 },
  ]
  #depth = 0
  #frame = this.#frames[0]!
  readonly #keys = new Int32Array(fewKeys)

  constructor(tape: Tape, onEvent: OnEvent, limits: FileLimits) {
    this.#tape = tape
    this.#onEvent = onEvent
    this.#limits = limits
  }

  /** Whether the next value is an event. */
  get isBetweenEvents(): boolean {
    return this.#frame.holdsEvents
  }

  /** Whether the next value is the first key of a map. */
  get isAtFirstKey(): boolean {
    return this.#frame.opening === '{' && this.#tape.length === this.#frame.at + 1
  }

  /** Whether the next values simply stay on the tape, so that `added` need not be called. */
  get keepsValues(): boolean {
    return !this.#frame.holdsEvents && this.#frame.discards === 0
  }

  /** Called when the tape has a complete value at `at`. */
  added(at: number, line: number): void {
    const frame = this.#frame
    if (frame.discards > 0) {
      frame.discards--
      this.#tape.length = at
    } else if (frame.holdsEvents) this.#onEvent(at, line)
  }

  discardNext(): void {
    this.#frame.discards++
  }

  open(opening: Opening, line: number): void {
    const { depthMax } = this.#limits
    if (this.#depth === depthMax) {
      throw new HistoryFileError('too-large', line, `collections nest more than ${depthMax} deep`)
    }
    const isOutermost = this.#depth === 0 && this.#frame.discards === 0
    const frame = (this.#frames[++this.#depth] ??= { ...this.#frame })
    frame.opening = opening
    frame.line = line
    frame.at = this.#tape.length
    frame.holdsEvents = isOutermost && (opening === '[' || opening === '(')
    frame.discards = 0
    this.#frame = frame
    if (!frame.holdsEvents) this.#tape.push(listTag)
  }

  close(closing: ']' | ')' | '}', line: number): void {
    const { opening, line: startLine, at, holdsEvents } = this.#frame
    if (opening === undefined)
      throw new HistoryFileError('syntax', line, `${closing} closes nothing`)
    if (closing !== (opening === '[' ? ']' : opening === '(' ? ')' : '}')) {
      const text = `${closing} cannot close the ${opening} of line ${startLine}`
      throw new HistoryFileError('syntax', line, text)
    }
    this.#frame = this.#frames[--this.#depth]!
    if (holdsEvents) return
    if (opening === '{' && !this.#hasPlainKeys(at)) this.#checkKeys(at, startLine)
    this.#tape.close(at, opening === '{' ? mapTag : listTag)
    if (opening === '#{' && this.#tape.endOf(at + 1) < this.#tape.length) {
      this.#sort(at)
      this.#tape.close(at, setTag)
    }
    this.added(at, startLine)
  }

  /** A short cut for `close(']')` where values are kept before and after. Elsewhere it returns false. */
  closeVector(): boolean {
    const frame = this.#frame
    const outer = this.#frames[this.#depth - 1]!
    if (frame.opening !== '[' || outer.holdsEvents || outer.discards > 0) return false
    this.#tape.close(frame.at, listTag)
    this.#frame = outer
    this.#depth--
    return true
  }

  /** Throws if a collection is still open. */
  end(line: number): void {
    const { opening, line: startLine } = this.#frame
    if (opening === undefined) return
    const text = `the file ends, but the ${opening} of line ${startLine} is not closed. Was it cut off?`
    throw new HistoryFileError('syntax', line, text)
  }

  /** Whether a map has a few different keys with values, which are all strings or all small integers. */
  #hasPlainKeys(map: number): boolean {
    const tape = this.#tape
    const keys = this.#keys
    for (let at = map + 1, count = 0; at < tape.length; at = tape.endOf(at + 1)) {
      const word = tape.items[at]!
      const tag = word & tagMask
      const isPlain =
        tag === atomTag ? typeof tape.valueOfWord(word) === 'string' : tag === integerTag
      if (!isPlain || tag !== tape.tagAt(map + 1) || count === fewKeys || at + 1 === tape.length)
        return false
      for (let i = 0; i < count; i++) if (keys[i] === word) return false
      keys[count++] = word
    }
    return true
  }

  #checkKeys(map: number, line: number): void {
    const tape = this.#tape
    const keys = new Set<string>()
    for (let at = map + 1; at < tape.length; at = tape.endOf(tape.endOf(at))) {
      if (tape.endOf(at) === tape.length)
        throw new HistoryFileError('syntax', line, 'a key of this map has no value')
      const key = keyText(tape.valueAt(at))
      if (keys.has(key))
        throw new HistoryFileError('syntax', line, `this map has the key ${shortened(key)} twice`)
      keys.add(key)
    }
  }

  /** Sorts a set by length and then by EDN text, which is numeric order for natural numbers. */
  #sort(set: number): void {
    const tape = this.#tape
    const words = tape.items.subarray(set + 1, tape.length)
    if (words.every((word) => word >= 0 && (word & tagMask) === integerTag))
      return void words.sort()
    const keyed = (tape.valueAt(set) as readonly Value[]).map((item) => ({
      item,
      text: ednOf(item),
    }))
    keyed.sort((a, b) => a.text.length - b.text.length || (a.text < b.text ? -1 : 1))
    tape.length = set
    tape.pushValue(keyed.map(({ item }) => item))
  }
}
