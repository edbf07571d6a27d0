import { assert } from '@lockstep/process'

interface Placeholder {
  readonly name: string
  readonly isNumber: boolean
}

const englishPlaceholder = /\{(#?\w+)\}/
const translatedPlaceholder = /\{(\w+)(?:\|([^}]+))?\}/g
const numeral = /^[\d.,]*\d$/
const separators = /, and |, | and /

/** The words of a string, without digits and punctuation. */
export function wordsOf(text: string): readonly string[] {
  return text.match(/[a-z]+/gi) ?? []
}

/** A sentence template and its translation. */
export class Phrase {
  /** The number of characters outside the placeholders. */
  readonly fixedLength: number
  /** The whole words that every matching string contains. */
  readonly words: readonly string[]
  /** The literal text around the placeholders: one part more than there are placeholders. */
  readonly #parts: readonly string[]
  readonly #placeholders: readonly Placeholder[]
  readonly #translated: string

  constructor(english: string, translated: string) {
    const pieces = english.split(englishPlaceholder)
    this.#parts = pieces.filter((_, i) => i % 2 === 0)
    this.#placeholders = pieces
      .filter((_, i) => i % 2 === 1)
      .map((name) => ({ name: name.replace('#', ''), isNumber: name.startsWith('#') }))
    this.#translated = translated
    this.fixedLength = this.#parts.join('').length
    assert(this.fixedLength > 0, `the phrase '${english}' has words of its own`)
    assert(
      !this.#parts.slice(1, -1).includes(''),
      `the placeholders of '${english}' are not adjacent`,
    )
    // A word next to a placeholder may be part of a longer word in the input.
    this.words = wordsOf(english.replace(/[a-z]*\{#?\w+\}[a-z]*/gi, ' '))
  }

  /** Returns the placeholders' values if `text` matches. Placeholders match lazily, and never span sentences. */
  match(text: string): ReadonlyMap<string, string> | undefined {
    const [first = '', ...rest] = this.#parts
    const last = rest.pop()
    if (last === undefined) return text === first ? new Map() : undefined
    if (!text.startsWith(first) || !text.endsWith(last)) return undefined
    const values = new Map<string, string>()
    const end = text.length - last.length
    let at = first.length
    for (const [i, { name, isNumber }] of this.#placeholders.entries()) {
      const next = rest[i]
      const until = next === undefined ? end : text.indexOf(next, at + 1)
      if (until <= at) return undefined
      const value = text.slice(at, until)
      if (isNumber ? !numeral.test(value) : value.includes('. ')) return undefined
      if ((values.get(name) ?? value) !== value) return undefined
      values.set(name, value)
      at = until + (next?.length ?? 0)
    }
    return values
  }

  /** Fills the translated template, passing each value through `translate`. */
  fill(values: ReadonlyMap<string, string>, translate: (value: string) => string): string {
    return this.#translated.replace(translatedPlaceholder, (_, name: string, joint?: string) => {
      const value = values.get(name) ?? ''
      if (joint === undefined) return translate(value)
      return value.split(separators).map(translate).join(joint)
    })
  }
}
