import type { Verdict } from '@lockstep/process'
import type { Experiment } from '@lockstep/sim'

/** The verdict that a run or a swarm must reach. */
export interface Expectation {
  readonly is: Verdict['is']
  readonly by?: string
}

/** Correct code must hold. Code with a rule broken on purpose must be caught. */
export function expectationOf(flaws: readonly string[]): Expectation {
  return { is: flaws.length > 0 ? 'violated' : 'holds' }
}

/**
 * A verdict in a few words, for which scripts search. Only a name that begins with a negation is quoted, because
 * 'violated by nothing oversold' reads as its opposite.
 */
export function verdictText(verdict: Verdict): string {
  if (verdict.is === 'holds') return 'holds'
  const rule = /^no(?:thing)? /.test(verdict.by) ? `the rule '${verdict.by}'` : verdict.by
  return `${verdict.is} by ${rule}`
}

/** Names the verdict that was not reached. */
export function expectationText(is: Verdict['is']): string {
  return `the expected verdict is '${is}'`
}

/** Says why a verdict is not the expected one; `undefined` if it is. */
export function mismatchOf(
  verdict: Verdict,
  expected: Expectation,
  marks: ReadonlyMap<string, number>,
  experiment: Experiment | undefined,
): string | undefined {
  if (verdict.is !== expected.is) return expectationText(expected.is)
  if (verdict.is === 'violated' && expected.by !== undefined && verdict.by !== expected.by) {
    return `the rule '${expected.by}' was expected to fail`
  }
  const missing = experiment?.marks?.find((mark) => !marks.has(mark))
  return missing === undefined ? undefined : `the run never reached: ${missing}`
}
