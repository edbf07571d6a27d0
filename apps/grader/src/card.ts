import type { PictureKind } from '@lockstep/sim'

/** The maximum length of a submission, in characters. */
export const codeLengthMax = 100_000

/** A challenge's text in one language. Backticks mark code. */
export interface ChallengeWords {
  readonly title: string
  /** One sentence for lists. */
  readonly summary: string
  /** The task, in paragraphs. */
  readonly task: readonly string[]
  /** One line for each goal, by its id. */
  readonly goals: Readonly<Record<string, string>>
  /** The lines of the comment above the starter code. */
  readonly comment: readonly string[]
  readonly hints: readonly string[]
  /** Why the solution is right, and why the tempting answer is not. */
  readonly explanation: string
}

/** One sentence without its full stop, in English and optionally in Chinese. */
export interface Bilingual {
  readonly en: string
  readonly zh?: string
}

/** A requirement that a submission must meet. */
export interface Goal {
  readonly id: string
  /** A submission that misses a safety goal is unsafe. One that misses a progress goal does too little. */
  readonly is: 'safety' | 'progress'
  /** The checkers and invariants whose violations fail this goal. Unlisted ones fail the first goal. */
  readonly by?: readonly string[]
}

/** A challenge's description. It is plain data, so the page can show it without loading a lab. */
export interface ChallengeCard {
  /** Lower-case letters, digits and hyphens. */
  readonly id: string
  /** The lab whose vocabulary the pictures use, or `protocols`. */
  readonly area: string
  /** The ids of the lessons that link to it. */
  readonly lessons?: readonly string[]
  readonly goals: readonly Goal[]
  readonly pictures?: readonly PictureKind[]
  /** TypeScript without comments, which are localized in `words`. */
  readonly starter: string
  readonly solution: string
  readonly words: { readonly en: ChallengeWords; readonly zh?: ChallengeWords }
}

/** Returns the starter code, with its header comment in the given language. */
export function starterOf({ starter, words }: ChallengeCard, language: 'en' | 'zh'): string {
  const { comment } = words[language] ?? words.en
  return `${comment.map((line) => `// ${line}`.trim()).join('\n')}\n${starter.trim()}\n`
}
