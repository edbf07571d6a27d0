import type { DesignPlan, DesignTable } from '@lockstep/sim'
import { fillTable } from '@lockstep/sim/internal'
import type { Runner } from '../runner.ts'
import { progressBar } from '../terminal/progress-bar.ts'

/** Makes the runs of a table, and shows their progress. */
export async function filledTable(plan: DesignPlan, runner: Runner): Promise<DesignTable> {
  const bar = progressBar('runs', plan.designs.length * plan.failures.length * plan.seeds)
  const rows = await fillTable(
    plan,
    (scenario, failure) => runner.run({ type: 'trial', scenario, failure }),
    (_, done) => bar.update(done),
    {
      concurrency: runner.concurrency,
      measure: (scenario) => runner.run({ type: 'throughput', scenario }),
    },
  ).finally(() => bar.stop())
  return { ...plan, rows }
}
