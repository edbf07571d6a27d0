import type { Words } from '@lockstep/sim'
import { sentences as sentencesEn } from './words/en/sentences.ts'
import { sentences as sentencesZh } from './words/zh/sentences.ts'
import { translations } from './words/zh/translations.ts'

/** The lab's texts, by language. */
export const words: Words = {
  en: {
    experiments: {
      shop: {
        title: 'The shop',
        summary: 'A flash sale.',
        steps: { start: { text: 'A flash sale.' } },
      },
    },
    sentences: sentencesEn,
  },
  zh: {
    experiments: {
      shop: { title: '秒杀商店', summary: '秒杀。', steps: { start: { text: '秒杀。' } } },
    },
    sentences: sentencesZh,
    translations,
  },
}
