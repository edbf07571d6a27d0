import type { Lab } from '@lockstep/sim'
import { performRun, type ResultOf, type SingleRun } from './single-runs.ts'
import { SwarmPool } from './swarm-pool.ts'

/** Makes single runs of one lab. */
export interface Runner {
  /** How many runs should be in flight, so that no thread waits. */
  readonly concurrency: number
  run<Run extends SingleRun>(run: Run): Promise<ResultOf<Run>>
}

interface RunnerOptions {
  readonly lab: Lab
  /** The name or the file of the lab. */
  readonly source: string
  readonly workers: number
  /** Rejects the runs for figures that are in flight. */
  readonly signal?: AbortSignal
}

/** Gives `work` a runner. One worker is this thread, which has loaded the lab already. */
export function withRunner<Value>(
  { lab, source, workers, signal }: RunnerOptions,
  work: (runner: Runner) => Promise<Value>,
): Promise<Value> {
  if (workers === 1) {
    const run = <Run extends SingleRun>(one: Run) =>
      performRun(lab, one, signal) as Promise<ResultOf<Run>>
    return work({ concurrency: 1, run })
  }
  const target = { source, scenario: lab.scenario, runTimeoutMs: Number.POSITIVE_INFINITY }
  return SwarmPool.use(target, workers, (pool) => {
    const aborted = new Promise<never>((_, reject) => {
      signal?.addEventListener('abort', () => reject(signal.reason))
    })
    const stops = signal === undefined ? [] : [aborted]
    return work({ concurrency: 4 * workers, run: (one) => Promise.race([pool.run(one), ...stops]) })
  })
}
