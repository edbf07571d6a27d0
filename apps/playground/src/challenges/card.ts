import type { PictureKind } from '@lockstep/sim'

/** The most characters of an answer. */
export const codeLengthMax = 100_000

/** What a challenge says in one language. Backticks mark code. */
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

/** One sentence without its full stop, in English and perhaps in Chinese. */
export interface Bilingual {
  readonly en: string
  readonly zh?: string
}

/** One thing that an answer must achieve. */
export interface Goal {
  readonly id: string
  /** An answer that misses a goal of safety is unsafe. One that misses a goal of progress does too little. */
  readonly is: 'safety' | 'progress'
  /** The checkers and invariants whose violation misses this goal. The first goal takes all others. */
  readonly by?: readonly string[]
}

/** What people see of a challenge. It is plain data, so the page needs no lab to show it. */
export interface ChallengeCard {
  /** Lower-case letters, digits and hyphens. */
  readonly id: string
  /** The lab whose words the pictures use, or `protocols`. */
  readonly area: string
  /** The ids of the lessons that link to it. */
  readonly lessons?: readonly string[]
  readonly goals: readonly Goal[]
  readonly pictures?: readonly PictureKind[]
  /** TypeScript without comments: those are in the words. */
  readonly starter: string
  readonly solution: string
  readonly words: { readonly en: ChallengeWords; readonly zh?: ChallengeWords }
}

/** The code with which a reader begins. */
export function starterOf({ starter, words }: ChallengeCard, language: 'en' | 'zh'): string {
  const { comment } = words[language] ?? words.en
  return `${comment.map((line) => `// ${line}`.trim()).join('\n')}\n${starter.trim()}\n`
}
