import type { Language } from '../../session/protocol.ts'
import { loadPhrases, speak, texts } from '../texts.ts'
import { createSetting } from './settings.ts'
import { languageParameter, languageSetting, wantedLanguage } from './wanted-language.ts'

const [, setChosen] = createSetting(languageSetting, '')

/** Speaks the language that the address, the person or the browser asks for. */
export async function speakFirst(hasStoredLesson: boolean): Promise<void> {
  try {
    await change(wantedLanguage(), !hasStoredLesson)
  } catch {
    // A page in English is better than none.
  }
}

async function change(next: Language, needsPhrases: boolean): Promise<void> {
  await Promise.all([speak(next), next === 'zh' && needsPhrases ? loadPhrases() : undefined])
  document.documentElement.lang = texts.language
}

/** Changes the language for this person. Rejects if its texts cannot be loaded. */
export async function chooseLanguage(next: Language): Promise<void> {
  await change(next, true)
  setChosen(next)
  const address = new URL(location.href)
  if (!address.searchParams.has(languageParameter)) return
  // The address counts more than the choice, so a reload would bring the old language back.
  address.searchParams.set(languageParameter, next)
  history.replaceState(history.state, '', address)
}
