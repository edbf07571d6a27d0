import type { Fact, Verdict } from '@lockstep/process'
import type { OperationCard } from '../../session/protocol.ts'
import type { Run } from './run.ts'

/** A violation, with its position in the run. */
export interface Finding {
  /** The checker's message. */
  readonly text: string
  readonly fact?: Fact
  readonly by: string
  /** The row at which the violation becomes observable. */
  readonly row: number
  /** The operations that contradict each other, in the order in which they began. */
  readonly operations: readonly OperationCard[]
}

/** The violations among some verdicts, in the order in which they could be seen. */
export function findingsOf(run: Run, verdicts: readonly Verdict[]): readonly Finding[] {
  return verdicts
    .flatMap((verdict): Finding[] => {
      if (verdict.is !== 'violated') return []
      const { by, text, fact, step, operations: ids = [] } = verdict
      const operations = run.operations.filter(({ id }) => ids.includes(id))
      const row = step === undefined ? rowOfLastResponse(run, operations) : rowOfStep(run, step)
      return [{ by, text, ...(fact && { fact }), row, operations }]
    })
    .sort((a, b) => a.row - b.row)
}

function rowOfStep(run: Run, step: number): number {
  const { trace, violations } = run
  const row = violations.find((one) => trace.step[one] === step) ?? trace.step.indexOf(step)
  return row < 0 ? trace.length - 1 : row
}

/** A contradiction is complete at its last response. A missing response is certain only at the end of the run. */
function rowOfLastResponse(run: Run, operations: readonly OperationCard[]): number {
  const responseTimes = operations.flatMap(({ outcome, endedAt }) =>
    outcome === 'ok' && endedAt !== undefined ? [endedAt] : [],
  )
  return responseTimes.length === 0
    ? run.trace.length - 1
    : run.trace.rowAt(Math.max(...responseTimes))
}
