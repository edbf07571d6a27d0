import { nodeVariables, type Variables } from '../../conditions/variables.ts'
import type { Run } from '../run/run.ts'

/** The state of the run after a row. */
export function variablesAt(run: Run, row: number): Variables {
  const { states, summaries, trace, header } = run
  return {
    at: (trace.at[row] ?? 0) / 1000,
    step: trace.step[row] ?? 0,
    nodes: Object.fromEntries(
      run
        .nodesAt(row)
        .map((id) => [
          id,
          nodeVariables(
            id,
            states.statuses.after(id, row) ?? 'down',
            summaries.after(id, row),
            header.epoch,
          ),
        ]),
    ),
  }
}
