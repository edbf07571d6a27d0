import { worded } from '@lockstep/process'
import type { SettingDeclaration } from '../lab/form.ts'
import type { Lab } from '../lab/lab.ts'
import type { Scenario } from '../scenario.ts'
import { atMost, oneOf, ScenarioError } from '../scenario-error.ts'
import { configOf } from '../write-out.ts'
import { resolveConflicts } from '../experiment/conflicts.ts'
import { type Design, designIn, partsOf, valuesOf } from '../experiment/parts.ts'
import { shortScenario } from './short.ts'
import { designLimits, type DesignPlan } from './table.ts'

/** Which designs are compared, and how thoroughly. */
export interface DesignPlanOptions {
  /** What every run starts from, with its first seed and the parts that are not compared. `shortScenario` by default. */
  readonly scenario?: Scenario | undefined
  /** The parts whose values are combined. By default those with `isCompared`, or all if none has it. */
  readonly parts?: readonly string[] | undefined
  /** Settings that may not fall back. A combination that conflicts with one of them is left out. */
  readonly fixed?: readonly string[] | undefined
  /** The most runs of one design under one failure. 8 by default. */
  readonly seeds?: number | undefined
}

/** The parts that a lab's table compares unless the user chooses others. */
export function comparedParts(lab: Lab): readonly string[] {
  const parts = partsOf(lab)
  const flagged = parts.filter(({ isCompared }) => isCompared === true)
  return (flagged.length === 0 ? parts : flagged).map(({ name }) => name)
}

/** The rows and columns of a table of designs. Throws a `ScenarioError` for options that make no table. */
export function planDesigns(lab: Lab, options: DesignPlanOptions = {}): DesignPlan {
  const names = partsOf(lab).map(({ name }) => name)
  const failures = (lab.form?.failures ?? []).map(({ name }) => name)
  if (names.length === 0 || failures.length === 0) {
    const expected = worded('scenario.has-designs', 'a lab that has parts and named failures')
    throw new ScenarioError('lab', expected, lab.name)
  }
  const { scenario = shortScenario(lab), parts = comparedParts(lab) } = options
  const { fixed = [], seeds = designLimits.usualSeeds } = options
  const unknown = parts.find((name) => !names.includes(name))
  if (unknown !== undefined) throw new ScenarioError('parts', oneOf(names), unknown)
  if (!Number.isInteger(seeds) || seeds < 1)
    throw new ScenarioError('seeds', worded('scenario.count', 'a whole number from 1'), seeds)
  if (seeds > designLimits.seeds)
    throw new ScenarioError('seeds', atMost(designLimits.seeds), seeds)
  const compared = partsOf(lab).filter(({ name }) => parts.includes(name))
  const designs = designsOf(lab, configOf(lab, scenario), compared, fixed)
  return { scenario, parts: compared.map(({ name }) => name), designs, failures, seeds }
}

/** Every combination that means something, once. A part that is not compared falls back where it must. */
function designsOf(
  lab: Lab,
  base: object,
  compared: readonly SettingDeclaration[],
  fixed: readonly string[],
): readonly Design[] {
  const count = compared.reduce((product, part) => product * valuesOf(lab, part).length, 1)
  if (count > designLimits.combinations) {
    const expected = worded('scenario.combinations', 'at most {n} combinations', {
      n: designLimits.combinations,
    })
    throw new ScenarioError('parts', expected, count)
  }
  const configs = compared.reduce(
    (before: readonly object[], part) =>
      before.flatMap((config) =>
        valuesOf(lab, part).map((value) => ({ ...config, [part.name]: value })),
      ),
    [base],
  )
  const named = [...fixed, ...compared.map(({ name }) => name)]
  const designs = configs.flatMap((combined) => {
    const { config, remaining } = resolveConflicts(lab.form, combined, named)
    return remaining === undefined ? [designIn(lab, config)] : []
  })
  return [...new Map(designs.map((design) => [JSON.stringify(design), design])).values()]
}
