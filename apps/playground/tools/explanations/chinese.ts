import { explanations as framework } from '@lockstep/framework/internal/explanations'
import { explanations as patterns } from '@lockstep/patterns/internal/explanations'
import type { Explanation } from '@lockstep/patterns/lab'

/** Chinese translations, keyed by their exact English. A test fails if a doc comment changes without its key. */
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
