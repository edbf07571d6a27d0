import type { NodeId } from '@lockstep/process'
import type { Lab } from '../lab/lab.ts'
import type { Scenario } from '../scenario.ts'
import { isProfile, writeOut } from '../write-out.ts'

/** The scenario with some participants moved to a site. */
export function withPlaced(scenario: Scenario, ids: readonly NodeId[], site: string): Scenario {
  const sites = Object.entries(scenario.sites ?? {}).map(([name, placed]) => {
    const others = placed.filter((id) => !ids.includes(id))
    return [name, name === site ? [...others, ...ids] : others] as const
  })
  return { ...scenario, sites: Object.fromEntries(sites) }
}

/** The scenario without the participants that its sites name and that it no longer has. */
export function withoutAbsentees(lab: Lab, scenario: Scenario): Scenario {
  const { sites, faults } = scenario
  if (sites === undefined) return scenario
  const ids = new Set([
    ...lab.processes(writeOut(lab, scenario)).map(({ id }) => id),
    ...(isProfile(faults) ? [] : faults.flatMap((one) => (one.do === 'add' ? [one.node] : []))),
  ])
  const kept = Object.entries(sites).map(
    ([name, placed]) => [name, placed.filter((id) => ids.has(id))] as const,
  )
  return { ...scenario, sites: Object.fromEntries(kept) }
}
