import type { Fact } from '@lockstep/process'
import type { OperationCard } from '../../session/protocol.ts'
import type { Harm, RuleVerdict } from '../../session/system.ts'
import type { Run } from './run.ts'

/** A violation, with its position in the run. */
export interface Finding {
  /** The checker's message. */
  readonly text: string
  readonly fact?: Fact
  readonly by: string
  /** The row at which the violation becomes observable. */
  readonly row: number
  /** Whether that was before the oldest row that the page holds of a live run. `row` is then the oldest one. */
  readonly isForgotten: boolean
  /** The operations that contradict each other, in the order in which they began. */
  readonly operations: readonly OperationCard[]
}

/** The violations among some verdicts, in the order in which they could be seen. */
export function findingsOf(run: Run, verdicts: readonly RuleVerdict[]): readonly Finding[] {
  return verdicts
    .flatMap((verdict): Finding[] => {
      if (verdict.is !== 'violated') return []
      const { by, text, fact, step, operations: ids = [] } = verdict
      const operations = verdict.evidence ?? run.operations.filter(({ id }) => ids.includes(id))
      const row = step === undefined ? rowOfLastResponse(run, operations) : rowOfStep(run, step)
      const isForgotten = row < 0 && run.header.world === 'live'
      return [
        { by, text, ...(fact && { fact }), row: isForgotten ? 0 : row, isForgotten, operations },
      ]
    })
    .sort((a, b) => a.row - b.row)
}

function rowOfStep(run: Run, step: number): number {
  const { trace, violations } = run
  if (run.header.world === 'live' && step < (trace.step[0] ?? 0)) return -1
  const row = violations.find((one) => trace.step[one] === step) ?? trace.step.indexOf(step)
  return row < 0 ? trace.length - 1 : row
}

/** A contradiction is complete at its last response. A missing response is certain only at the end of the run. */
function rowOfLastResponse(run: Run, operations: readonly OperationCard[]): number {
  const responseTimes = operations.flatMap(({ outcome, endedAt }) =>
    outcome === 'ok' && endedAt !== undefined ? [endedAt] : [],
  )
  if (responseTimes.length > 0) return run.trace.rowAt(Math.max(...responseTimes))
  if (run.header.world !== 'live' || operations.length === 0) return run.trace.length - 1
  // The end of a live run moves on.
  return run.trace.rowAt(Math.max(...operations.map((one) => one.endedAt ?? one.invokedAt)))
}

/** The same findings. One that only the final reads reveal moves to the event that did its harm, if that is known. */
export function fromHarm(findings: readonly Finding[], harm: Harm | undefined): readonly Finding[] {
  return findings
    .map((one) => (one.by === harm?.rule ? { ...one, row: Math.min(one.row, harm.row) } : one))
    .sort((a, b) => a.row - b.row)
}
