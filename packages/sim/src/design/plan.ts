import { worded } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import type { SettingDeclaration } from '../lab/form.ts'
import type { Lab } from '../lab/lab.ts'
import type { Scenario } from '../scenario.ts'
import { atMost, oneOf, ScenarioError } from '../scenario-error.ts'
import { configOf } from '../write-out.ts'
import { resolveConflicts } from '../experiment/conflicts.ts'
import { designSetting, partsIn, withoutParts } from '../experiment/named-designs.ts'
import { type Design, designIn, partsOf, valuesOf } from '../experiment/parts.ts'
import { shortScenario } from './short.ts'
import { designLimits, type DesignPlan } from './table.ts'

/** Which designs are compared, and how thoroughly. */
export interface DesignPlanOptions {
  /** What every run starts from, with its first seed and the parts that are not compared. `shortScenario` by default. */
  readonly scenario?: Scenario | undefined
  /**
   * The parts whose values are combined. By default those with `isCompared`, or all if none has it. With `['design']`,
   * the rows are the lab's named designs.
   */
  readonly parts?: readonly string[] | undefined
  /** The named designs that get a row, all by default. */
  readonly designs?: readonly string[] | undefined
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
  warnOfMisspelling(options, ['scenario', 'parts', 'designs', 'fixed', 'seeds'])
  const names = partsOf(lab).map(({ name }) => name)
  const failures = (lab.form?.failures ?? []).map(({ name }) => name)
  if (names.length === 0 || failures.length === 0) {
    const expected = worded('scenario.has-designs', 'a lab that has parts and named failures')
    throw new ScenarioError('lab', expected, lab.name)
  }
  const { scenario = shortScenario(lab), parts = comparedParts(lab) } = options
  const { fixed = [], seeds = designLimits.usualSeeds } = options
  const isNamed = parts.join() === designSetting && lab.form?.designs !== undefined
  const unknown = parts.find((name) => !names.includes(name))
  if (unknown !== undefined && !isNamed) throw new ScenarioError('parts', oneOf(names), unknown)
  if (!Number.isInteger(seeds) || seeds < 1)
    throw new ScenarioError('seeds', worded('scenario.count', 'a whole number from 1'), seeds)
  if (seeds > designLimits.seeds)
    throw new ScenarioError('seeds', atMost(designLimits.seeds), seeds)
  if (isNamed) return { ...namedRows(lab, scenario, options.designs), parts, failures, seeds }
  const compared = partsOf(lab).filter(({ name }) => parts.includes(name))
  const designs = designsOf(lab, configOf(lab, scenario), compared, fixed)
  return { scenario, parts: compared.map(({ name }) => name), designs, failures, seeds }
}

/** Their scenario has no parts, so the table is the same whichever design it was asked from. */
function namedRows(
  lab: Lab,
  scenario: Scenario,
  wanted: readonly string[] | undefined,
): Pick<DesignPlan, 'scenario' | 'designs' | 'names'> {
  const all = lab.form?.designs ?? []
  const known = all.map(({ name }) => name)
  const unknown = wanted?.find((name) => !known.includes(name))
  if (unknown !== undefined) throw new ScenarioError('designs', oneOf(known), unknown)
  const named = all.filter(({ name }) => wanted?.includes(name) ?? true)
  return {
    scenario: withoutParts(lab, scenario),
    designs: named.map((one) => partsIn(lab, one)),
    names: named.map(({ name }) => name),
  }
}

/** Every combination that means something, once. A part that is not compared falls back where it must. */
function designsOf(
  lab: Lab,
  base: object,
  compared: readonly SettingDeclaration[],
  fixed: readonly string[],
): readonly Design[] {
  const named = [...fixed, ...compared.map(({ name }) => name)]
  const values = new Map(compared.map((part) => [part, valuesOf(lab, part)]))
  const designs = new Map<string, Design>()
  let count = 0
  // A part is varied only where it has an effect, which the choice of another one may give it.
  const combine = (combined: object, open: readonly SettingDeclaration[]): void => {
    const part = open.find((one) => one.applies?.(combined) ?? true)
    if (part !== undefined) {
      const rest = open.filter((one) => one !== part)
      for (const value of values.get(part) ?? []) combine({ ...combined, [part.name]: value }, rest)
      return
    }
    if (++count > designLimits.combinations) {
      const expected = worded('scenario.combinations', 'at most {n} combinations', {
        n: designLimits.combinations,
      })
      throw new ScenarioError('parts', expected, named.join())
    }
    const { config, remaining } = resolveConflicts(lab.form, combined, named)
    const design = designIn(lab, config)
    if (remaining === undefined) designs.set(JSON.stringify(design), design)
  }
  combine(base, compared)
  return [...designs.values()]
}
