import type { Language } from '../../session/protocol.ts'
import { firstLanguage } from '../../texts/language.ts'
import { readSetting } from './storage.ts'

/** The name of the language in the address, and among the settings. */
export const languageParameter = 'lang'
export const languageSetting = 'language'

/** The language that the address, the person or the browser asks for. */
export function wantedLanguage(): Language {
  const address = new URLSearchParams(location.search).get(languageParameter)
  return firstLanguage(address, readSetting(languageSetting, ''), navigator.languages)
}
