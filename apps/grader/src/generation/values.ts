import { Choices } from './choices.ts'

/** Draws the values of one run or one call. They resemble each other, so that careless keys and digests collide. */
export interface ValueDraws {
  pick<Element>(all: readonly Element[]): Element
  /** An integer from `min` to `max`: often a small one, one beside a round number, or one beside an earlier draw. */
  integer(min: number, max: number): number
  /** A string, which may be empty or equal to an earlier one. */
  text(): string
  /** A string that differs from the earlier results of this method. It may be empty. */
  distinctText(): string
  /** Like `distinctText`, but never empty. */
  name(): string
}

const separators = [',', ',', ':', ':', ' ', '-', '|', '/', '_', '.', '#', ';', '@', '=', '\n', '"']
const longText = 'a-name-that-is-longer-than-32-characters'
/** The strings of one run consist of the parts of one list. 'Aa' and 'BB' have the same `hashCode`. */
const alphabets: readonly (readonly string[])[] = [
  ['1'],
  ['1', '2'],
  ['0', '1', '9', '10'],
  ['1', '0', '.0', ' '],
  ['a', 'b'],
  ['a', 'A'],
  ['a', 'b', 'c', 'd'],
  ['Aa', 'BB'],
  ['订', '单', '订单'],
  ['\u00e9', 'e\u0301', 'e'],
  ['null', 'undefined', 'false', '0', 'none'],
  ['constructor', 'toString'],
  [longText, '1', '2'],
]
const roundNumbers = [
  ...[1, 1, 2, 2, 3, 4, 5, 6, 9, 12].map((power) => 10 ** power),
  ...[4, 5, 6, 7, 8, 10, 12, 15, 16, 20, 24, 31, 32, 41].map((power) => 2 ** power),
]
const triesMax = 8

export class Values extends Choices implements ValueDraws {
  readonly #roundNumbers: readonly (readonly number[])[]
  readonly #alphabet: readonly string[]
  readonly #separator: string
  readonly #prefix: string
  readonly #smallShare: number
  readonly #integers: number[] = []
  readonly #distinct = new Set<string>()

  /** `numbers` are those of the answer, which may be its limits. */
  constructor(seed: number, numbers: readonly number[]) {
    super(seed)
    this.#roundNumbers = numbers.length > 0 ? [roundNumbers, numbers] : [roundNumbers]
    this.#alphabet = this.pick(alphabets)
    this.#separator = this.chance(0.3) ? this.pick(separators) : ''
    this.#prefix = this.pick(['', '', '', 'n'])
    this.#smallShare = this.pick([0, 0.3, 0.6, 1])
  }

  integer(min: number, max: number): number {
    let drawn = this.#candidate(min, max)
    for (let tries = 1; drawn < min || drawn > max; tries++)
      drawn = tries < triesMax ? this.#candidate(min, max) : min
    this.#integers.push(drawn)
    return drawn
  }

  text(): string {
    const length = this.pick([0, 1, 1, 1, 2, 2, 2, 3])
    const parts = Array.from({ length }, () => this.pick(this.#alphabet))
    return this.#prefix + parts.join(this.#separator)
  }

  distinctText(): string {
    let text = this.text()
    for (let tries = 1; this.#distinct.has(text); tries++)
      text = this.text() + (tries < triesMax ? '' : this.below(10 * this.#distinct.size))
    this.#distinct.add(text)
    return text
  }

  name(): string {
    return this.distinctText() || this.distinctText()
  }

  #candidate(min: number, max: number): number {
    const sign = min < 0 && this.chance(0.25) ? -1 : 1
    const least = Math.max(0, min)
    if (this.chance(this.#smallShare)) return least + sign * this.below(this.pick([3, 3, 13]))
    const round = this.pick(this.pick(this.#roundNumbers))
    const earlier = this.#integers.length > 0 ? this.pick(this.#integers) : least
    const near = this.pick([
      sign * round,
      earlier,
      earlier + this.pick([round, -round]),
      least + sign * this.scaled(1, Math.max(1, max - least)),
    ])
    return near + this.pick([-1, 0, 0, 1])
  }
}
