import type { TracedRun } from './traced-run.ts'
import { say } from '../texts.ts'

/** A step of a diagram in one line: a call as code, or the title of a scene in the page's language. */
export function stepText({ diagram, lines }: TracedRun, row: number): string {
  const step = diagram.steps[row]
  if (step?.type === 'scene') return say(step.title)
  return (lines[row] ?? '').trim().replace(' -> ', ' → ').replace(' <- ', ' ← ')
}
