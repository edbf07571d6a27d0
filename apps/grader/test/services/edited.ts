import { challengeOf } from '../graded.ts'

export type Answer = readonly [id: string, mistake: string, code: string]

export const node = (body: string) => `export function node(self) {\n${body}\n}`

/** The solution with some of its text replaced. `edits` are pairs of the old text and the new one. */
export function edited(
  id: string,
  mistake: string,
  ...edits: readonly (string | RegExp)[]
): Answer {
  let code = challengeOf(id).solution
  for (let at = 0; at < edits.length; at += 2) {
    const next = code.replace(edits[at] ?? '', String(edits[at + 1]))
    if (next === code) throw new Error(`the solution of ${id} has no ${edits[at]}`)
    code = next
  }
  return [id, mistake, code]
}
