import type { AreaWords, Phrasebook, Phrases, Sentences } from '@lockstep/sim'
import { batch, createSignal } from 'solid-js'
import type { Language, LocalizedMessage } from '../session/protocol.ts'
import { en, type Texts } from '../texts/en.ts'

/** The areas' translation patterns. No built-in lesson needs the matcher, so it is a separate chunk. */
let phrases: Phrases | undefined
let phrasebookWith: ((phrases?: Phrases) => Phrasebook) | undefined

const [language, setLanguage] = createSignal<Language>('en')
const [catalogue, setCatalogue] = createSignal<Texts>(en)
const [translations, setTranslations] = createSignal<Sentences>({})
const [phrasebook, setPhrasebook] = createSignal<Phrasebook>()

/** The most recently requested language. Its strings may still be loading. */
let wanted: Language = 'en'

/** The language of the page, and the areas' translations into it. */
export { language, translations }

/**
 * The UI strings in the current language. Reads are reactive, so JSX follows a language switch. A constant
 * would keep the old string: use a function.
 */
export const texts: Texts = new Proxy(en, {
  get: (_, key) => Reflect.get(catalogue(), key) as unknown,
})

/** The same for strings that are downloaded with one part of the page, so that a lesson does not wait for them. */
export function textsOf<Part extends object>(english: Part, chinese: Part): Part {
  return new Proxy(english, {
    get: (_, key) => Reflect.get(language() === 'zh' ? chinese : english, key) as unknown,
  })
}

/** Translates a string by its `id`, or else by a phrasebook, falling back to English. Reactive, like `texts`. */
export function translate(text: string, id = ''): string {
  if (language() === 'en' || text === '') return text
  return translations()[id] ?? phrasebook()?.translate(text) ?? text
}

/** Translates a name that is its own id, such as a role. */
export function translateName(
  kind: 'role' | 'timer' | 'epoch' | 'checker' | 'mark',
  name: string,
): string {
  return translate(name, `${kind}.${name}`)
}

/** Translates a title or a note of a traced experiment. */
export function translateCaption(text = '', id = ''): string {
  return translate(text, `caption.${id}`)
}

/** Returns a response of the session in the language of the page. */
export function translateMessage({ text, zh }: LocalizedMessage): string {
  return language() === 'zh' && zh !== undefined ? zh : translate(text)
}

/** Installs the areas' translations. */
export function setAreaWords(words: Pick<AreaWords, 'phrases' | 'translations'>): void {
  phrases = words.phrases
  setTranslations(words.translations ?? {})
  setPhrasebook(phrasebookWith?.(phrases))
}

/** Switches the language once its strings have loaded. On failure, rejects and keeps the current one. */
export async function switchLanguage(next: Language): Promise<void> {
  wanted = next
  const loaded = next === 'en' ? en : (await import('../texts/zh.ts')).zh
  if (wanted !== next) return
  batch(() => {
    setCatalogue(loaded)
    setLanguage(next)
  })
}

/** Downloads the phrasebook. */
export async function loadPhrases(): Promise<void> {
  phrasebookWith = (await import('../session/phrasebook.ts')).phrasebookWith
  if (phrasebook() === undefined) setPhrasebook(phrasebookWith(phrases))
}
