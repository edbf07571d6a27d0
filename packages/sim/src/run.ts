import { type Execution, type ExecutionOptions, execute, type Run } from './execution.ts'
import type { Lab } from './lab/lab.ts'
import type { Scenario } from './scenario.ts'

/**
 * Runs a scenario to its end and checks it.
 *
 * The phases: setup, faults, heal, quiet, final reads, checking. Invariants are checked after every step.
 * Throws a `ScenarioError` for a scenario that the lab cannot run.
 */
export async function run<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  scenario: Scenario<Config, Op>,
  options: ExecutionOptions = {},
): Promise<Run<Config, Op, Value>> {
  const execution: Execution<Config, Op, Value> = execute(lab, scenario, options)
  await execution.advance()
  return execution.finish()
}
