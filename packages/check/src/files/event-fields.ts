import { atomTag, mapTag, type Tape, tagBits, tagMask } from '../columns/tape.ts'
import { ednOf, shortened, type Value } from '../columns/value.ts'
import { HistoryFileError } from './history-file-error.ts'

/** The fields that mean something to the checker, by their numbers. */
export const field = {
  type: 0,
  process: 1,
  f: 2,
  value: 3,
  time: 4,
  index: 5,
  error: 6,
  key: 7,
  'final?': 8,
  at: 9,
  client: 10,
  id: 11,
  op: 12,
  why: 13,
} as const

/** Finds the fields of one event after another on a tape, which encodes values as tagged 32-bit words. */
export class EventFields {
  /** The offset of each field's value, or 0, which holds nil. */
  readonly offsets: Int32Array = new Int32Array(Object.keys(field).length)
  /** The words of the other fields' names. */
  readonly others: number[] = []
  /** A bit for each field that the event has. */
  present = 0
  readonly #tape: Tape
  /** The word of field 0. The words of the others follow it. */
  readonly #first: number

  /** The tape must be new. */
  constructor(tape: Tape) {
    this.#tape = tape
    this.#first = Object.keys(field).map((name) => tape.wordOf(name))[0]!
  }

  /** @throws `HistoryFileError` if the event is not a map. */
  find(event: number, line: number): void {
    const tape = this.#tape
    const { offsets, others } = this
    if (tape.tagAt(event) !== mapTag)
      throw badEvent(line, `an event is a map, not ${shortened(ednOf(tape.valueAt(event)))}`)
    for (let i = 0; i < offsets.length; i++) offsets[i] = 0
    if (others.length > 0) others.length = 0
    this.present = 0
    for (let at = event + 1, end = tape.endOf(event); at < end; at = tape.endOf(at)) {
      const word = tape.wordAt(at)
      const number = (word - this.#first) >> tagBits
      at = tape.endOf(at)
      if ((word & tagMask) === atomTag && number >= 0 && number < offsets.length) {
        offsets[number] = at
        this.present |= 1 << number
      } else others.push(word)
    }
  }

  has(number: number): boolean {
    return this.offsets[number] !== 0
  }

  wordOf(number: number): number {
    return this.#tape.wordAt(this.offsets[number]!)
  }

  valueOf(number: number): Value {
    return this.#tape.valueAt(this.offsets[number]!)
  }
}

export function badEvent(line: number, text: string): HistoryFileError {
  return new HistoryFileError('bad-event', line, text)
}
