import type { ChallengeCard, ChallengeWords } from '@lockstep/grader/internal'
import { language } from '../texts.ts'

/** A challenge's text in the current language. */
export function wordsOf({ words }: ChallengeCard): ChallengeWords {
  return words[language()] ?? words.en
}

/** The id under which a passed challenge is stored. */
export function passKey({ id }: ChallengeCard): string {
  return `challenge:${id}`
}
