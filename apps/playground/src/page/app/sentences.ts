import type { Run } from '../run/run.ts'
import type { Sentence } from '../run/trace.ts'
import { sayIn } from '../speech.ts'

/**
 * The sentences that contain a text as the page shows them, in upper or lower case. Without a text
 * these are all sentences.
 */
export function sentencesMatching(run: Run, query: string): readonly Sentence[] {
  const wanted = query.trim().toLowerCase()
  const { sentences } = run.trace
  if (wanted === '') return sentences
  return sentences.filter((sentence) => sayIn(run, sentence).toLowerCase().includes(wanted))
}
