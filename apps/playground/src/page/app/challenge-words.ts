import type { ChallengeCard, ChallengeWords } from '../../challenges/card.ts'
import { language } from '../texts.ts'

/** What a challenge says in the language of the page. */
export function wordsOf({ words }: ChallengeCard): ChallengeWords {
  return words[language()] ?? words.en
}

/** How `Finished` knows a challenge that was passed. */
export function passKey({ id }: ChallengeCard): string {
  return `challenge:${id}`
}
