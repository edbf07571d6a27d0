import type { Run } from '../run/run.ts'
import type { Sentence } from '../run/trace.ts'
import { translateFact } from '../translate-run.ts'

/** Filters the event list by its displayed text, ignoring case. An empty query matches everything. */
export function sentencesMatching(run: Run, query: string): readonly Sentence[] {
  const wanted = query.trim().toLowerCase()
  const { sentences } = run.trace
  if (wanted === '') return sentences
  return sentences.filter((sentence) => translateFact(run, sentence).toLowerCase().includes(wanted))
}
