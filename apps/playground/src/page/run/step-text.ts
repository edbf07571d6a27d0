import type { TracedRun } from './traced-run.ts'
import { translateCaption } from '../texts.ts'

/** A step of a diagram in one line: a call as code, or the title of a scene in the page's language. */
export function stepText({ diagram, lines }: TracedRun, row: number): string {
  const step = diagram.steps[row]
  if (step?.type === 'scene') return translateCaption(step.title, step.id)
  const headingOf = (name: string): string => diagram.labels?.[name] ?? name
  return (lines[row] ?? '')
    .trim()
    .replace(
      /^(\S+) (->|<-) (\w+)/,
      (_, caller: string, arrow: string, callee: string) =>
        `${headingOf(caller)} ${arrow === '->' ? '→' : '←'} ${headingOf(callee)}`,
    )
}
