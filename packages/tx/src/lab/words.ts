import type { Words } from '@lockstep/sim'
import * as atEn from './words/at-en.ts'
import * as atZh from './words/at-zh.ts'
import * as coordinatorsEn from './words/coordinators-en.ts'
import * as coordinatorsZh from './words/coordinators-zh.ts'
import * as en from './words/en.ts'
import { phrases } from './words/phrases-zh.ts'
import * as sagaEn from './words/saga-en.ts'
import * as sagaZh from './words/saga-zh.ts'
import * as tccEn from './words/tcc-en.ts'
import * as tccZh from './words/tcc-zh.ts'
import * as zh from './words/zh.ts'

/** What the lab says to people. */
export const words: Words = {
  en: {
    experiments: {
      ...en.experiments,
      ...tccEn.experiments,
      ...atEn.experiments,
      ...sagaEn.experiments,
      ...coordinatorsEn.experiments,
    },
    glossary: {
      ...en.glossary,
      ...tccEn.glossary,
      ...atEn.glossary,
      ...sagaEn.glossary,
      ...coordinatorsEn.glossary,
    },
  },
  zh: {
    experiments: {
      ...zh.experiments,
      ...tccZh.experiments,
      ...atZh.experiments,
      ...sagaZh.experiments,
      ...coordinatorsZh.experiments,
    },
    glossary: {
      ...zh.glossary,
      ...tccZh.glossary,
      ...atZh.glossary,
      ...sagaZh.glossary,
      ...coordinatorsZh.glossary,
    },
    phrases,
  },
}
