/** The rules by which the stored answers change. */
import type { QuizAnswers } from '../app/stored-ids.ts'

/** The ids of the questions whose last answer was right, and of those whose last answer was wrong. */
interface Answers<Ids> {
  readonly right: Ids
  readonly wrong: Ids
}

/** The ids to remove from each list, and then those to add at its end. */
type AnswerChange = Answers<{
  readonly removed: readonly string[]
  readonly added: readonly string[]
}>

/** Only the last answer to a question counts. */
export function changeByAnswer(id: string, isRight: boolean): AnswerChange {
  return {
    right: { removed: [id], added: isRight ? [id] : [] },
    wrong: { removed: [id], added: isRight ? [] : [id] },
  }
}

/** Local answers win conflicts. A question that is in both imported lists counts as wrong. */
export function changeByImport(
  local: Answers<ReadonlySet<string>>,
  imported: Answers<readonly string[]>,
): AnswerChange {
  const isNew = (id: string): boolean => !local.right.has(id) && !local.wrong.has(id)
  const wrong = new Set(imported.wrong.filter(isNew))
  return {
    right: { removed: [], added: imported.right.filter((id) => isNew(id) && !wrong.has(id)) },
    wrong: { removed: [], added: [...wrong] },
  }
}

export function applyChange(stored: QuizAnswers, change: AnswerChange): void {
  for (const grade of ['right', 'wrong'] as const) {
    stored[grade].remove(...change[grade].removed)
    stored[grade].add(...change[grade].added)
  }
}
