import { commonPhrasesZh, Phrasebook } from '@lockstep/sim'
import { en } from '../../src/texts/en.ts'
import { zh } from '../../src/texts/zh.ts'

const book = new Phrasebook(commonPhrasesZh)

/** The languages of the page. `says` gives a sentence of a session as the page shows it. */
export const speakers = [
  { language: 'en', texts: en, says: (sentence: string): string => sentence },
  { language: 'zh', texts: zh, says: (sentence: string) => book.translate(sentence) ?? sentence },
] as const
