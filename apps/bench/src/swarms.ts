import { type Lab, swarm, swarmScenario, swarmVerdict } from '@lockstep/sim'
import { ownCpuUs } from './processes.ts'
import { median } from './rounds.ts'

/** How fast one core runs the swarm of a lab. */
export interface SwarmRow {
  readonly name: string
  readonly runs: number
  readonly steps: number
  readonly runsPerSecond: number
  readonly stepsPerSecond: number
}

export interface SwarmBenchOptions {
  readonly runs: number
  readonly rounds: number
}

/**
 * Times whole swarms in processor time: generating each run, its faults, its invariants and its checkers.
 * Every round runs the same seeds, after one round that warms the code. The median counts.
 *
 * @throws {Error} if a run violates, because the swarm then ends early.
 */
export async function benchSwarms(
  labs: readonly Lab[],
  { runs, rounds }: SwarmBenchOptions,
): Promise<readonly SwarmRow[]> {
  const rows: SwarmRow[] = []
  for (const lab of labs) {
    const seconds: number[] = []
    let steps = 0
    for (let round = 0; round <= rounds; round++) {
      const before = ownCpuUs()
      const report = await swarm(lab, swarmScenario(lab, []), { firstSeed: 1, runs })
      const cpuUs = ownCpuUs() - before
      if (report.violation !== undefined)
        throw new Error(`the swarm of ${lab.name} has failed: ${swarmVerdict(report).text}`)
      if (round > 0) seconds.push(cpuUs / 1e6)
      steps = report.steps
    }
    const perSecond = (count: number): number => Math.round(count / median(seconds))
    const rates = { runsPerSecond: perSecond(runs), stepsPerSecond: perSecond(steps) }
    rows.push({ name: `swarm of ${lab.name}`, runs, steps, ...rates })
  }
  return rows
}
