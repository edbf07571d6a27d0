import { accessesOf, conflictingIn, isQuery } from '../report/accesses.ts'
import { explain } from '../report/explanation.ts'
import { en } from '../report/words/en.ts'
import type { RaceOptions } from '../options.ts'
import type { RaceFinding, RaceResult, RaceStep } from '../result.ts'
import type { Harness } from '../run/harness.ts'
import { sourcesOf } from '../source/source-lines.ts'
import type { Isolation } from '../statement.ts'
import { type SerialSteps, serialRepliesOf } from './serial-replies.ts'

/** Each source costs a thread dump. */
const sourcesMax = 16

/** Adds to the steps of a finding what its report needs. The verdict, the doubts and the counts stay as they are. */
export async function withEvidence(
  result: RaceResult,
  harness: Harness,
  serialRuns: readonly SerialSteps[],
  isolation: Isolation | undefined,
  { breakpoint }: RaceOptions,
): Promise<RaceResult> {
  if (result.finding === undefined) return result
  const finding = {
    ...result.finding,
    steps: compared(result.finding.steps, serialRuns, isolation),
  }
  // Another replay would hang again, or stop in the user's debugger.
  if (finding.type === 'stuck' || finding.queue !== undefined || breakpoint !== undefined)
    return { ...result, finding: { ...finding, sourceGap: 'not-sought' } }
  const { sources, sourceGap } = await sourcesOf(
    finding,
    notableIn(finding).slice(0, sourcesMax),
    harness,
  )
  const steps = finding.steps.map((step, index) => {
    const source = sources.get(index + 1)
    return source === undefined ? step : { ...step, source }
  })
  return { ...result, finding: { ...finding, steps, ...(sourceGap && { sourceGap }) } }
}

/** Gives the statements the server's default isolation level, and the contended reads their serial replies. */
function compared(
  steps: readonly RaceStep[],
  serialRuns: readonly SerialSteps[],
  isolation: Isolation | undefined,
): readonly RaceStep[] {
  const contended = new Set(conflictingIn(accessesOf(steps)).map(({ number }) => number - 1))
  return steps.map((step, index) => {
    if (step.type !== 'statement') return step
    const { reply } = step
    return {
      ...step,
      // Further rows of data that nobody else writes would only fill the JSON.
      ...(!contended.has(index) &&
        reply.type === 'rows' &&
        reply.rows && { reply: { ...reply, rows: reply.rows.slice(0, 1) } }),
      ...(isolation &&
        step.statement.store === 'mysql' && { statement: { isolation, ...step.statement } }),
      ...(contended.has(index) &&
        isQuery(step) && { serialReplies: serialRepliesOf(steps, index, serialRuns) }),
    }
  })
}

/** The numbers of the marked statements, or without any, of those that conflict. */
function notableIn(finding: RaceFinding): readonly number[] {
  const { marked } = explain(finding, en.causes)
  const accesses = accessesOf(finding.steps)
  const decisive = accesses.filter(({ number }) => marked.includes(number))
  return (decisive.length > 0 ? decisive : conflictingIn(accesses)).map(({ number }) => number)
}
