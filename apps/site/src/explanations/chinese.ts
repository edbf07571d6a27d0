import { explanations as framework } from '../../../../packages/framework/src/lab/words/zh/explanations.ts'
import type { Explanation } from '@lockstep/patterns/lab'
import { explanations as patterns } from '../../../../packages/patterns/src/lab/words/zh/explanations.ts'

/** The Chinese of each English text. */
export const translations: ReadonlyMap<string, string> = new Map([...patterns, ...framework])

/** The same explanation with Chinese words. A text without a translation stays English. */
export function inChinese(explanation: Explanation): Explanation {
  const translated = (text: string): string => translations.get(text) ?? text
  return {
    ...explanation,
    intent: translated(explanation.intent),
    whenNot: translated(explanation.whenNot),
    inLockstep: translated(explanation.inLockstep),
  }
}
