import { type Milliseconds, type Verdict, worded, type WordedFact } from '@lockstep/process'

/** The verdicts of a checker that came to no result. */
export const undecided = {
  failed: (by: string, why: string): Verdict =>
    unknown(by, worded('sim.checker-failed', 'Unknown: the checker failed: {why}', { why })),
  gaveUp: (by: string, afterMs: Milliseconds): Verdict =>
    unknown(
      by,
      worded('sim.checker-gave-up', 'Unknown: the checker gave up after {seconds} s', {
        seconds: afterMs / 1000,
      }),
    ),
}

function unknown(by: string, fact: WordedFact): Verdict {
  return { is: 'unknown', by, text: fact.text, fact }
}
