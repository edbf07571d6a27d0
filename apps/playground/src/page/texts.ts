import { Phrasebook, type Phrases } from '@lockstep/sim'
import { batch, createSignal } from 'solid-js'
import type { Language } from '../session/protocol.ts'
import { en, type Texts } from '../texts/en.ts'

/** What a session says in general, and what its areas say, each with its Chinese. */
const phrases: { common: Phrases; ofAreas: Phrases } = { common: [], ofAreas: [] }

const [language, setLanguage] = createSignal<Language>('en')
const [catalogue, setCatalogue] = createSignal<Texts>(en)
const [phrasebook, setPhrasebook] = createSignal(new Phrasebook([]))

/** The language of the newest `speak`. Its texts may still be under way. */
let wanted: Language = 'en'

/** The language that the page speaks. */
export { language }

/**
 * The texts of the page, in the language that it speaks. Reading one depends on the language, so a
 * text in JSX changes with the language. A constant would keep the old text: use a function.
 */
export const texts: Texts = new Proxy(en, {
  get: (_, key) => Reflect.get(catalogue(), key) as unknown,
})

/**
 * Returns a text of the session in the language of the page. The session speaks English, and a text
 * without a translation stays English. Like `texts`, the result depends on the language.
 */
export function say(text: string): string {
  return language() === 'en' ? text : (phrasebook().translate(text) ?? text)
}

/** Takes the Chinese of what the areas of the session say. */
export function setPhrases(ofAreas: Phrases): void {
  phrases.ofAreas = ofAreas
  setPhrasebook(new Phrasebook([...phrases.common, ...ofAreas]))
}

/**
 * Changes the language of the page, as soon as its texts have arrived. Rejects if they cannot be
 * loaded. Then the page keeps its language.
 */
export async function speak(next: Language): Promise<void> {
  wanted = next
  const loaded = next === 'en' ? en : (await import('../texts/zh.ts')).zh
  if (wanted !== next) return
  batch(() => {
    setCatalogue(loaded)
    setLanguage(next)
  })
}

/** Downloads the Chinese of what a session says in general. A stored lesson brings what it needs of that. */
export async function loadPhrases(): Promise<void> {
  const { phrasesZh } = await import('../texts/zh-phrases.ts')
  if (phrases.common === phrasesZh) return
  phrases.common = phrasesZh
  setPhrases(phrases.ofAreas)
}
