/**
 * A lab's named failures. A scenario stores only their faults. It has a failure for as long as its faults are
 * the ones that the failure gives, so the choice needs no field in a link, and ends when a fault is edited.
 */
import { worded } from '@lockstep/process'
import { withOneFinalRead } from './edits.ts'
import type { Failure } from '../lab/form.ts'
import type { Lab } from '../lab/lab.ts'
import type { Scenario } from '../scenario.ts'
import { oneOf, ScenarioError } from '../scenario-error.ts'
import { configOf } from '../write-out.ts'

/** The faults of a failure in a scenario; `undefined` if its design has nothing that the failure could hit. */
export function faultsOf(
  lab: Lab,
  scenario: Scenario,
  failure: Failure,
): Scenario['faults'] | undefined {
  const faultless = { ...scenario, faults: [] }
  return failure.faults({ ...faultless, config: configOf(lab, faultless) })
}

/** The first failure whose faults are exactly those of a scenario. */
export function failureIn(lab: Lab, scenario: Scenario): Failure | undefined {
  return lab.form?.failures?.find(
    (failure) => canonical(faultsOf(lab, scenario, failure)) === canonical(scenario.faults),
  )
}

/** Throws a `ScenarioError` if the lab has no failure of that name. */
export function failureNamed(lab: Lab, name: string): Failure {
  const failures = lab.form?.failures ?? []
  const failure = failures.find((one) => one.name === name)
  if (failure !== undefined) return failure
  const none = worded('scenario.no-failures', 'none, because this lab names no failures')
  const names = failures.map((one) => one.name)
  throw new ScenarioError('failure', names.length === 0 ? none : oneOf(names), name)
}

/**
 * The scenario with the faults of one of its lab's named failures, in place of its own. Throws a `ScenarioError`
 * for an unknown name, and if the design has nothing that the failure could hit.
 */
export function withFailure(lab: Lab, scenario: Scenario, name: string): Scenario {
  const faults = faultsOf(lab, scenario, failureNamed(lab, name))
  if (faults !== undefined) return withOneFinalRead({ ...scenario, faults })
  const expected = worded(
    'scenario.failure-applies',
    'one that has something to hit in this design',
  )
  throw new ScenarioError('failure', expected, name)
}

/** JSON with sorted keys, because parsing a scenario reorders them. */
function canonical(data: unknown): string {
  return JSON.stringify(data, (_, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  )
}
