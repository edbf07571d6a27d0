import type { ResolvedScenario } from '../scenario.ts'
import type { Lab } from './lab.ts'

/** The lab with the views and roles of one scenario. They differ only in a lab whose groups depend on it. */
export function labFor<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  scenario: ResolvedScenario<Config, Op>,
): Lab<Config, Op, Value> {
  return lab.forScenario === undefined ? lab : { ...lab, ...lab.forScenario(scenario) }
}
