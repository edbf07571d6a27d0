import type { AreaWords, Phrasebook, Phrases, Sentences } from '@lockstep/sim'
import { batch, createSignal } from 'solid-js'
import type { Language, Wording } from '../session/protocol.ts'
import { en, type Texts } from '../texts/en.ts'

/** The areas' own patterns. No lesson of ours needs the matcher, so it is a separate download. */
let phrases: Phrases | undefined
let phrasebookWith: ((phrases?: Phrases) => Phrasebook) | undefined

const [language, setLanguage] = createSignal<Language>('en')
const [catalogue, setCatalogue] = createSignal<Texts>(en)
const [translations, setTranslations] = createSignal<Sentences>({})
const [phrasebook, setPhrasebook] = createSignal<Phrasebook>()

/** The language of the newest `speak`. Its texts may still be under way. */
let wanted: Language = 'en'

/** The language of the page, and the areas' translations into it. */
export { language, translations }

/**
 * The texts of the page, in the language that it speaks. Reading one depends on the language, so a
 * text in JSX changes with the language. A constant would keep the old text: use a function.
 */
export const texts: Texts = new Proxy(en, {
  get: (_, key) => Reflect.get(catalogue(), key) as unknown,
})

/**
 * Returns a text in the language of the page: by its `id`, or else by a phrasebook. A text without a
 * translation stays English. Like `texts`, the result depends on the language.
 */
export function say(text: string, id = ''): string {
  if (language() === 'en' || text === '') return text
  return translations()[id] ?? phrasebook()?.translate(text) ?? text
}

/** Translates a name that is its own id, such as a role. */
export function sayName(kind: 'role' | 'timer' | 'epoch' | 'checker', name: string): string {
  return say(name, `${kind}.${name}`)
}

/** Translates a title or a note of a traced experiment. */
export function sayCaption(text = '', id = ''): string {
  return say(text, `caption.${id}`)
}

/** Returns a response of the session in the language of the page. */
export function sayWording({ text, zh }: Wording): string {
  return language() === 'zh' && zh !== undefined ? zh : say(text)
}

/** Takes the Chinese of what the areas of the session say. */
export function setAreaWords(words: Pick<AreaWords, 'phrases' | 'translations'>): void {
  phrases = words.phrases
  setTranslations(words.translations ?? {})
  setPhrasebook(phrasebookWith?.(phrases))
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

/** Downloads the phrasebook. */
export async function loadPhrases(): Promise<void> {
  phrasebookWith = (await import('../session/phrasebook.ts')).phrasebookWith
  if (phrasebook() === undefined) setPhrasebook(phrasebookWith(phrases))
}
