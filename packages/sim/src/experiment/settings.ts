/** The settings of a scenario by name: for the playground's form, for `--set`, and for varying one of them. */
import { worded } from '@lockstep/process'
import { checkNames } from '../faults/names.ts'
import type { SettingValue } from '../lab/form.ts'
import type { Lab } from '../lab/lab.ts'
import { checkRunnable } from '../runnable.ts'
import type { Scenario } from '../scenario.ts'
import { atLeast, atMost, oneOf, ScenarioError } from '../scenario-error.ts'
import { parseScenario } from '../scenario-parse.ts'
import { isSiteName } from '../sites.ts'
import { writeOut } from '../write-out.ts'
import { type Field, fieldsOf } from './fields.ts'
import { withNewSite, withoutAbsentees } from './placement.ts'
import type { Setting } from './setting.ts'

/** The settings that have an effect on a scenario, with their values. */
export function settingsOf(lab: Lab, scenario: Scenario): readonly Setting[] {
  return fieldsOf(lab, scenario).flatMap(
    ({ applies, set: _set, followsNodes: _follows, ...setting }) => (applies ? [setting] : []),
  )
}

/**
 * The scenario with other values, by the names of `settingsOf`. A string is read as its setting's type, as on
 * a command line. `sites.NAME` adds that site if it is missing. Throws a `ScenarioError` for an unknown name, a setting without effect, a value that is out
 * of range, and a change that takes away what a fault names.
 */
export function withSettings(
  lab: Lab,
  scenario: Scenario,
  values: Readonly<Record<string, SettingValue>>,
): Scenario {
  let edited = scenario
  for (const [name, value] of Object.entries(values)) {
    const [, site] = /^sites\.(.+)$/.exec(name) ?? []
    if (site !== undefined && isSiteName(site) && !Object.hasOwn(edited.sites ?? {}, site))
      edited = withNewSite(lab, edited, site)
    const fields = fieldsOf(lab, edited)
    const field = fields.find((one) => one.name === name)
    if (field === undefined) throw unknownSetting(name, fields)
    edited = field.set(edited, valueFor(field, value))
  }
  const checked = checkEdit(lab, scenario, edited)
  const after = fieldsOf(lab, checked)
  for (const { name, value, max = Number.POSITIVE_INFINITY, followsNodes } of after) {
    if (followsNodes === true && 'nodes' in values && Number(value) > max)
      throw new ScenarioError(name, atMost(max), value)
  }
  const idle = after.find(({ name, applies }) => !applies && name in values)
  if (idle === undefined) return checked
  const expected = worded('scenario.applies', 'a setting that has an effect beside the others')
  throw new ScenarioError('setting', expected, idle.name)
}

/**
 * Validates an edit, and drops from its sites the participants that it has taken away. Throws a `ScenarioError`,
 * also if one of its faults has lost a participant.
 */
export function checkEdit(lab: Lab, before: Scenario, after: Scenario): Scenario {
  const parsed = parseScenario(after, [lab])
  const resolved = writeOut(lab, parsed)
  checkRunnable(lab, resolved)
  // A load and some settings are only checked when the participants are made.
  lab.processes(resolved)
  const edited = withoutAbsentees(lab, parsed)
  const absent = checkNames(lab, edited)
  if (absent.length > checkNames(lab, before).length) throw absent.at(-1)
  return edited
}

function unknownSetting(name: string, fields: readonly Field[]): ScenarioError {
  const names = fields.flatMap((one) => (one.applies ? [one.name] : []))
  return new ScenarioError('setting', oneOf(names), name)
}

function valueFor(setting: Setting, given: SettingValue): SettingValue {
  const { name, type, min, max, isInteger, choices = [] } = setting
  if (setting.isOptional === true && (given === null || given === '')) return null
  if (type === 'text') return String(given ?? '')
  if (type === 'number') {
    const value = typeof given === 'string' && given.trim() !== '' ? Number(given) : given
    if (typeof value !== 'number' || !Number.isFinite(value))
      throw new ScenarioError(name, worded('scenario.number', 'a number'), given)
    if (isInteger === true && !Number.isInteger(value))
      throw new ScenarioError(name, worded('scenario.integer', 'a whole number'), value)
    if (min !== undefined && value < min) throw new ScenarioError(name, atLeast(min), value)
    if (max !== undefined && value > max) throw new ScenarioError(name, atMost(max), value)
    return value
  }
  const allowed = type === 'boolean' ? [true, false] : choices
  const choice = allowed.find((one) => String(one) === String(given))
  if (choice === undefined) throw new ScenarioError(name, oneOf(allowed.map(String)), given)
  return choice
}
