import type { Language } from '../../session/protocol.ts'
import { coreLessons } from '../app/course.ts'

/** A question in one language. Backticks mark code. */
interface QuestionWords {
  readonly ask: string
  /** The right one comes first. The quiz shuffles them. */
  readonly choices: readonly [right: string, ...wrong: string[]]
  readonly why: string
}

/** An interview question, and the step of a lesson that shows its answer. */
export interface ReviewQuestion extends Readonly<Record<Language, QuestionWords>> {
  /** Browsers store it, so it never changes. */
  readonly id: string
  readonly lesson: string
  readonly step: string
}

/**
 * The questions that a quiz may ask. Those on an optional lesson appear once it is finished, or if they were
 * missed before.
 */
export function unlockedQuestions(
  questions: readonly ReviewQuestion[],
  finished: ReadonlySet<string>,
  wrong: ReadonlySet<string>,
): readonly ReviewQuestion[] {
  return questions.filter(
    ({ id, lesson }) => coreLessons.includes(lesson) || finished.has(lesson) || wrong.has(id),
  )
}

/**
 * The questions that a quiz still has to ask. Those that were answered wrongly come first, the oldest mistake
 * before the others, and then the new ones.
 */
export function openQuestions(
  questions: readonly ReviewQuestion[],
  right: ReadonlySet<string>,
  wrong: ReadonlySet<string>,
): readonly ReviewQuestion[] {
  return [
    ...[...wrong].flatMap((id) => questions.find((question) => question.id === id) ?? []),
    ...questions.filter(({ id }) => !right.has(id) && !wrong.has(id)),
  ]
}
