import { Phrase, wordsOf } from './phrase.ts'
import type { Phrases } from './words.ts'

const cachedMax = 20_000
const betweenSentences = /(?<=\.) /

/**
 * Translates sentences by templates. The match with the most literal characters wins. A placeholder's value
 * is translated too if a template matches all of it. Several sentences are translated only if each one
 * matches.
 */
export class Phrasebook {
  /** Phrases indexed by their rarest word, so that few are tried for each input. */
  readonly #byWord = new Map<string, Phrase[]>()
  readonly #cache = new Map<string, string | undefined>()

  constructor(phrases: Phrases) {
    const all = phrases
      .map(([english, translated]) => new Phrase(english, translated))
      .sort((a, b) => b.fixedLength - a.fixedLength)
    const uses = new Map<string, number>()
    for (const word of all.flatMap(({ words }) => words)) uses.set(word, (uses.get(word) ?? 0) + 1)
    for (const phrase of all) {
      const rarest = phrase.words.toSorted((a, b) => (uses.get(a) ?? 0) - (uses.get(b) ?? 0))[0]
      const word = rarest ?? ''
      const neighbours = this.#byWord.get(word)
      if (neighbours === undefined) this.#byWord.set(word, [phrase])
      else neighbours.push(phrase)
    }
  }

  /** Returns `undefined` if no phrase fits. */
  translate(text: string): string | undefined {
    if (this.#cache.has(text)) return this.#cache.get(text)
    const whole = this.#find(text)
    const each = text.endsWith('.') ? this.#findEach(text.split(betweenSentences)) : undefined
    const translated = (ifMoreSpecific(each, whole) ?? whole)?.text
    if (this.#cache.size >= cachedMax) this.#cache.clear()
    this.#cache.set(text, translated)
    return translated
  }

  /** Translates sentences that end with a full stop, by phrases with or without one. */
  #findEach(sentences: readonly string[]): Translation | undefined {
    const stop = this.#find('.')?.text ?? '.'
    let all: Translation = { text: '', fixedLength: 0 }
    for (const sentence of sentences) {
      const bare = this.#find(sentence.slice(0, -1))
      const stopped = bare && { ...bare, text: bare.text + stop }
      const whole = this.#find(sentence)
      const found = ifMoreSpecific(stopped, whole) ?? whole
      if (found === undefined) return undefined
      all = { text: all.text + found.text, fixedLength: all.fixedLength + found.fixedLength }
    }
    return all
  }

  #find(text: string): Translation | undefined {
    let best: { readonly phrase: Phrase; readonly values: ReadonlyMap<string, string> } | undefined
    for (const word of ['', ...wordsOf(text)]) {
      for (const phrase of this.#byWord.get(word) ?? []) {
        if (best !== undefined && phrase.fixedLength <= best.phrase.fixedLength) break
        const values = phrase.match(text)
        if (values !== undefined) best = { phrase, values }
      }
    }
    if (best === undefined) return undefined
    const { phrase, values } = best
    const translated = phrase.fill(values, (value) => this.#find(value)?.text ?? value)
    return { text: translated, fixedLength: phrase.fixedLength }
  }
}

/** A translation, and the number of input characters that were matched literally. */
interface Translation {
  readonly text: string
  readonly fixedLength: number
}

/** The first translation, if it is at least as specific as the second. */
function ifMoreSpecific(
  first: Translation | undefined,
  second: Translation | undefined,
): Translation | undefined {
  return first !== undefined && first.fixedLength >= (second?.fixedLength ?? 0) ? first : undefined
}
