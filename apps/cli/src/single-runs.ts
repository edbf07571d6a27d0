/** The single runs of `designs` and `vary`, which need no order and so can share the swarm's threads. */
import { unreachable, type Verdict } from '@lockstep/process'
import { execute, figuresOf, type Lab, type Scenario, type Trial } from '@lockstep/sim'
import { measureThroughput, metricsOf, runTrial } from '@lockstep/sim/internal'

export type SingleRun =
  | { readonly type: 'trial'; readonly scenario: Scenario; readonly failure: string }
  | { readonly type: 'throughput'; readonly scenario: Scenario }
  | { readonly type: 'figures'; readonly scenario: Scenario }

interface Results {
  readonly trial: Trial | undefined
  readonly throughput: number | undefined
  readonly figures: { readonly verdict: Verdict; readonly metrics: ReturnType<typeof metricsOf> }
}

export type ResultOf<Run extends SingleRun> = Results[Run['type']]

/** Makes a run in this thread. One for its figures rejects once `signal` aborts. */
export async function performRun(
  lab: Lab,
  run: SingleRun,
  signal?: AbortSignal,
): Promise<ResultOf<SingleRun>> {
  switch (run.type) {
    case 'trial':
      return runTrial(lab, run.scenario, run.failure)
    case 'throughput':
      return measureThroughput(lab, run.scenario)
    case 'figures': {
      const execution = execute(lab, run.scenario, { keeping: { rows: 'columns', hash: 'none' } })
      await execution.advance({ stop: () => signal?.aborted === true })
      signal?.throwIfAborted()
      const result = execution.finish()
      return { verdict: result.verdict, metrics: metricsOf(figuresOf(lab, result)) }
    }
    default:
      return unreachable(run)
  }
}
