import type { AreaWords, Sentences, Words } from '../../lab/words.ts'
import type { Lender } from './lender.ts'

/** The translations that describe servers. The others belong to a lab's own form, flaws and console. */
const lentIds = /^(role|timer|checker|mark|epoch|shape|glyph)\./

/** A composed lab's words, with those of its lenders. Its own translations and glossary entries win. */
export function composedWords(own: Words, lenders: readonly Lender[]): Words {
  const merged = (area: AreaWords, language: 'en' | 'zh'): AreaWords => {
    const lent = lenders.toReversed().map(({ lab }) => lab.words[language] ?? lab.words.en)
    return {
      ...area,
      sentences: Object.assign(
        {},
        ...lenders.map((lender) => lender.sentences(language)),
        area.sentences,
      ),
      translations: Object.assign(
        {},
        ...lent.map(({ translations }) => lentOf(translations)),
        area.translations,
      ),
      glossary: Object.assign({}, ...lent.map(({ glossary }) => glossary), area.glossary),
      phrases: [area, ...lent].flatMap(({ phrases = [] }) => phrases),
    }
  }
  return { en: merged(own.en, 'en'), ...(own.zh && { zh: merged(own.zh, 'zh') }) }
}

function lentOf(translations: Sentences = {}): Sentences {
  return Object.fromEntries(Object.entries(translations).filter(([id]) => lentIds.test(id)))
}
