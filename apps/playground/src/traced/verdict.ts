import type { TracedRun } from '@lockstep/patterns/lab'
import { type Verdict, worded } from '@lockstep/process'

/** Checks whether a traced run made the expected calls. */
export function verdictOf({ difference }: Pick<TracedRun, 'difference'>): Verdict {
  if (difference === undefined) {
    const fact = worded('traced.holds', 'The calls match the expected trace.')
    return { is: 'holds', text: fact.text, fact }
  }
  const { line, expected, seen } = difference
  const fact = worded(
    'traced.differs',
    'The calls differ from the expected trace. Step {n} should be {expected}, and is {seen}.',
    { n: line + 1, expected: quoted(expected), seen: quoted(seen) },
  )
  return { is: 'violated', by: 'expected calls', text: fact.text, fact, step: line }
}

function quoted(line: string | undefined): string {
  return line === undefined ? 'the end' : `'${line.trim()}'`
}
