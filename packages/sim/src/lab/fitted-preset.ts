import type { Scenario } from '../scenario.ts'
import { ScenarioError } from '../scenario-error.ts'
import type { Lab } from './lab.ts'
import { presetOf } from './preset.ts'

/**
 * Lets a preset's values yield to the settings that a program wrote over them. For example, an election timeout of
 * at most 900 ms does not fit etcd's lower limit of 1,000 ms, which the program never set. That limit then takes the
 * library's value. Returns the same object if the settings fit already, or would not fit the library's either.
 */
export function withFittedPreset<Config, Op, Value, Given extends Settings<Config>>(
  lab: Lab<Config, Op, Value>,
  scenario: Given,
): Given {
  const preset = presetOf(lab, scenario)
  if (preset?.yielding === undefined || passesCheck(lab, scenario)) return scenario
  const library = Object({ ...lab.config, ...presetOf(lab, {})?.config })
  const withLibraryValues = (keys: readonly string[]): Given => ({
    ...scenario,
    config: { ...scenario.config, ...Object.fromEntries(keys.map((key) => [key, library[key]])) },
  })
  const untouched = preset.yielding.filter(
    (key) => Object(scenario.config)[key] === Object(preset.config)[key],
  )
  const attempts = [...untouched.map((key) => [key]), untouched].map(withLibraryValues)
  return attempts.find((one) => passesCheck(lab, one)) ?? scenario
}

type Settings<Config> = Pick<Scenario<Config>, 'like' | 'config'>

function passesCheck<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  { like, config }: Settings<Config>,
): boolean {
  try {
    lab.form?.check?.({ ...lab.config, ...config }, like)
    return true
  } catch (error) {
    // A file's values are not validated yet, and some objects cannot be compared with a number.
    if (error instanceof ScenarioError || error instanceof TypeError) return false
    throw error
  }
}
