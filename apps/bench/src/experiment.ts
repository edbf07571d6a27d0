import { type Lab, run } from '@lockstep/sim'
import { newExperiment } from '@lockstep/sim/internal'
import { ownCpuUs } from './processes.ts'
import { median } from './rounds.ts'

/** What one run of a lab's new experiment costs. */
export interface ExperimentRow {
  readonly name: string
  readonly steps: number
  readonly operations: number
  /** From the start of the run to its last response. */
  readonly simulatedMs: number
  readonly cpuMs: number
  /** How many times faster than real time it is. */
  readonly speedup: number
}

/**
 * Times a lab's new experiment with its checkers, in processor time. The median round counts, after one that
 * warms the code.
 *
 * @throws {Error} if the run does not hold.
 */
export async function benchExperiment(lab: Lab, rounds: number): Promise<ExperimentRow> {
  const scenario = newExperiment(lab)
  const { verdict, steps, operations, history } = await run(lab, scenario)
  if (verdict.is !== 'holds')
    throw new Error(`the experiment of ${lab.name} has failed: ${verdict.text}`)
  const times: number[] = []
  for (let round = 0; round < rounds; round++) {
    const before = ownCpuUs()
    await run(lab, scenario)
    times.push((ownCpuUs() - before) / 1_000)
  }
  const [simulatedMs, cpuMs] = [(history.at(-1)?.at ?? 0) / 1_000, median(times)]
  return {
    name: `new experiment of ${lab.name}`,
    steps,
    operations,
    simulatedMs: Math.round(simulatedMs),
    cpuMs: Math.round(cpuMs),
    speedup: Math.round((10 * simulatedMs) / cpuMs) / 10,
  }
}
