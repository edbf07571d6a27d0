import { isOneEditApart } from '@lockstep/process/internal'

/** The normalized forms of a string, for matching. */
export interface Spelling {
  /** Its words, in lower case and in the singular. Each Chinese character counts as a word. */
  readonly words: readonly string[]
  /** The words without anything between them, so that 'Read Index' equals 'ReadIndex'. */
  readonly joined: string
  /** The words with a space before and after each. */
  readonly spaced: string
}

const word = /\p{Script=Han}|[^\P{L}\p{Script=Han}]+|\p{N}+/gu
const stopWords = /\b(?:the|an?|of|is|what|how|does|vs)\b|什么是|是什么|的/gu

/** Common variants and misspellings of Chinese terms, each with the spelling of the lessons. */
const variants: ReadonlyMap<string, string> = new Map([
  ['模版', '模板'],
  ['单利', '单例'],
  ['单列', '单例'],
  ['恶汉', '饿汉'],
  ['饱汉', '懒汉'],
  ['里式', '里氏'],
  ['依赖倒转', '依赖倒置'],
  ['迪米特原则', '迪米特法则'],
  ['原形', '原型'],
  ['亨元', '享元'],
  ['装饰者', '装饰器'],
  ['职责链', '责任链'],
  ['构建者', '建造者'],
  ['结点', '节点'],
  ['事物', '事务'],
  ['回播', '回拨'],
  ['声明周期', '生命周期'],
  ['申明式', '声明式'],
])
const variant = new RegExp([...variants.keys()].join('|'), 'gu')

/** Full-width letters, case, punctuation, plurals, British spelling and those variants make no difference. */
export function spellingOf(text: string): Spelling {
  const plain = text
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(stopWords, ' ')
    .replaceAll(variant, (found) => variants.get(found) ?? found)
  const words = (plain.match(word) ?? []).map((one) =>
    one
      .replace(/(?<=...)is(ation|e|ed|ing)(?=s?$)/, 'iz$1')
      .replace(/(?<=...)our/, 'or')
      .replace(/(?<=..[^s])s$/, ''),
  )
  return { words, joined: words.join(''), spaced: ` ${words.join(' ')} ` }
}

/** Whether a string contains a phrase. With `allowsPrefix`, the phrase's last word may be a prefix. */
export function contains({ spaced }: Spelling, part: Spelling, allowsPrefix = false): boolean {
  const isUnfinished = allowsPrefix && (part.words.at(-1)?.length ?? 0) >= 3
  return spaced.includes(isUnfinished ? part.spaced.trimEnd() : part.spaced)
}

/** Whether two long strings differ by one typo. */
export function isMistyped({ joined: one }: Spelling, { joined: other }: Spelling): boolean {
  return Math.min(one.length, other.length) >= 6 && isOneEditApart(one, other)
}
