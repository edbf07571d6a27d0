import {
  execute,
  isProfile,
  type Lab,
  type Scenario,
  settingsOf,
  type SettingValue,
} from '@lockstep/sim'
import { defaultValues, parseValues, type Variant, variantsOf } from '@lockstep/sim/internal'
import { printAdjustments } from '../adjustments.ts'
import {
  adjusted,
  orUsageError,
  resolveScenario,
  runCommandOf,
  type ScenarioFlags,
} from '../scenario-options.ts'
import { UsageError } from '../terminal/usage.ts'

/** The runs of a variation. */
export interface Plan {
  readonly lab: Lab
  /** The name or the file of the lab. */
  readonly source: string
  /** The scenario before the setting is varied. */
  readonly scenario: Scenario
  readonly flaws: readonly string[]
  readonly setting: string
  readonly values: readonly SettingValue[]
  readonly variants: readonly Variant[]
  scenarioOf(variant: Variant): Scenario
  /** The command that runs exactly this variant. */
  replayOf(variant: Variant): string
}

/** Plans a variation over the values of a list, or over the default ones. Throws a `UsageError` if one cannot run. */
export async function planOf(
  name: string,
  setting: string,
  list: string | undefined,
  flags: ScenarioFlags & { readonly seeds: number },
): Promise<Plan> {
  if (setting === 'seed') throw new UsageError('Vary another setting, and the seed with --seeds.')
  const { target, scenario } = await resolveScenario(name, flags)
  const { lab, source } = target
  const { seed: _, [setting]: __, ...others } = flags.set ?? {}
  const flagsOf = ({ value, seed }: Variant): ScenarioFlags => ({
    ...flags,
    seed,
    set: { ...others, [setting]: String(value) },
  })
  const problemOf = ({ value }: Variant): string =>
    `This scenario cannot run with ${setting}=${value}.`
  const scenarioOf = (variant: Variant): Scenario =>
    adjusted(target, flagsOf(variant), problemOf(variant)).scenario
  const given = valuesOf(lab, scenario, setting, list)
  // The lab reads each text as the setting's type, so that 1 and 1.0 are one value, and a number in JSON.
  const typed = given.map((value) => {
    const settings = settingsOf(lab, scenarioOf({ value, seed: scenario.seed }))
    return settings.find((one) => one.name === setting)?.value ?? value
  })
  const values = [...new Set(typed)]
  const variants = variantsOf(values, scenario.seed, flags.seeds)
  // Only a profile draws other settings for each seed. `execute` builds the participants, and takes no step.
  const distinct = isProfile(scenario.faults) ? variants : variants.slice(0, values.length)
  for (const one of distinct) orUsageError(problemOf(one), () => execute(lab, scenarioOf(one)))
  for (const one of variants.slice(0, values.length))
    printAdjustments(adjusted(target, flagsOf(one)).adjustments, `With ${setting}=${one.value}: `)
  const replayOf = (variant: Variant): string => runCommandOf(name, flagsOf(variant))
  return {
    lab,
    source,
    scenario,
    flaws: scenario.flaws ?? [],
    setting,
    values,
    variants,
    scenarioOf,
    replayOf,
  }
}

function valuesOf(
  lab: Lab,
  scenario: Scenario,
  name: string,
  list: string | undefined,
): readonly SettingValue[] {
  const settings = settingsOf(lab, scenario)
  const setting = settings.find((one) => one.name === name)
  if (setting === undefined) {
    const names = settings.map((one) => one.name).join(', ')
    throw new UsageError(`This scenario has no setting called '${name}'. Choose one of: ${names}.`)
  }
  if (list !== undefined) return orUsageError('The values cannot be read.', () => parseValues(list))
  if (setting.type === 'text') throw new UsageError(`Give the values of ${name} after its name.`)
  return defaultValues(setting)
}
