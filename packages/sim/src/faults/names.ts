/** Checks the names in a scenario against its participants, before it runs. */
import type { NodeId } from '@lockstep/process'
import { labFor } from '../lab/lab-for.ts'
import type { Lab } from '../lab/lab.ts'
import type { Scenario } from '../scenario.ts'
import { oneOf, ScenarioError } from '../scenario-error.ts'
import { siteTarget } from '../sites.ts'
import { isProfile, writeOut } from '../write-out.ts'
import { namesIn } from './targets.ts'

/**
 * Throws a `ScenarioError` if a fault or a site names what the scenario does not have.
 *
 * A name that differs from a participant's only in its number, such as n4 among three nodes, is returned
 * instead. Shrinking leaves such names behind, and so did the playground of earlier releases, whose links
 * must still open. So is the leader of a group that a composed lab has only under other settings.
 */
export function checkNames<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  scenario: Scenario<Config, Op>,
): readonly ScenarioError[] {
  const unknown = unknownNames(lab, scenario)
  for (const { error, isPlausible } of unknown) if (!isPlausible) throw error
  return unknown.map(({ error }) => error)
}

/**
 * Like `checkNames`, but returns every unknown target of a fault. Earlier releases skipped such faults, and their
 * files and links must still run.
 */
export function absentNames(lab: Lab, scenario: Scenario): readonly ScenarioError[] {
  return unknownNames(lab, scenario).map(({ error }) => error)
}

interface UnknownName {
  readonly error: ScenarioError
  /** Whether the scenario would have it with more nodes, or under other settings. */
  readonly isPlausible: boolean
}

function unknownNames<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  scenario: Scenario<Config, Op>,
): readonly UnknownName[] {
  const { sites = {} } = scenario
  const faults = isProfile(scenario.faults) ? [] : scenario.faults
  if (faults.length === 0 && scenario.sites === undefined) return []
  const added = faults.flatMap((fault) => (fault.do === 'add' ? [fault.node] : []))
  const resolved = writeOut(lab, scenario)
  const participants = lab.processes(resolved)
  const ids = [...new Set([...participants.map(({ id }) => id), ...added])]
  const roles = labFor(lab, resolved).roles.map((role) => `@${role}`)
  const targets = [...ids, ...roles, ...Object.keys(sites).map(siteTarget)]
  const absent: UnknownName[] = []
  const check = (path: string, name: string, known: readonly string[], isStrict: boolean): void => {
    if (known.includes(name)) return
    const error = new ScenarioError(path, oneOf(known), name)
    const isOfOtherGroup = lab.groups !== undefined && /^@.+-leader$/.test(name)
    const isPlausible = isOfOtherGroup || ids.some((id) => differInNumber(id, name))
    if (isStrict && !isPlausible) throw error
    absent.push({ error, isPlausible })
  }
  const nodes = participants.flatMap(({ is, id }) => (is === 'node' ? [id] : []))
  for (const [index, fault] of faults.entries()) {
    const path = `faults[${index}]`
    const isNode = (name: string): boolean => nodes.some((id) => differInNumber(id, name))
    if (fault.do === 'add' && !isNode(fault.node))
      throw new ScenarioError(path, `n${nodes.length + 1}`, fault.node)
    const known = fault.do === 'remove' ? [...ids.filter(isNode), ...roles] : targets
    for (const name of namesIn(fault)) check(path, name, known, fault.do === 'remove')
  }
  for (const [site, placed] of Object.entries(sites)) {
    for (const id of placed) check(`sites.${site}`, id, ids, true)
  }
  return absent
}

function differInNumber(one: NodeId, other: NodeId): boolean {
  const stemOf = (id: NodeId): string | undefined => /^(\D+)[1-9]\d*$/.exec(id)?.[1]
  return stemOf(one) !== undefined && stemOf(one) === stemOf(other)
}
