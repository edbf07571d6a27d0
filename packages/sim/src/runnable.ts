import { worded } from '@lockstep/process'
import { oneOf, ScenarioError } from './scenario-error.ts'
import type { Lab } from './lab/lab.ts'
import type { ResolvedScenario } from './scenario.ts'
import { scheduleEndMs } from './schedule.ts'

/** Throws a `ScenarioError` if a resolved scenario is invalid for its lab. */
export function checkRunnable<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  scenario: ResolvedScenario<Config, Op>,
): void {
  if (scenario.lab !== lab.name) {
    throw new ScenarioError('lab', `'${lab.name}'`, scenario.lab)
  }
  const flaws = lab.flaws.map(({ name }) => name)
  for (const [index, flaw] of scenario.flaws.entries()) {
    if (!flaws.includes(flaw)) {
      throw new ScenarioError(`flaws[${index}]`, oneOf(flaws), flaw)
    }
  }
  if (scenario.schedule !== undefined && scenario.healMs <= scheduleEndMs(scenario.schedule)) {
    const expected = `a time after the schedule (${scheduleEndMs(scenario.schedule)})`
    throw new ScenarioError('healMs', expected, scenario.healMs)
  }
  const strangers = (lab.strangers ?? []).map(({ name }) => name)
  for (const [index, fault] of scenario.faults.entries()) {
    if (fault.do !== 'intrude' || strangers.includes(fault.stranger)) continue
    const names = strangers.length === 0 ? 'no stranger' : oneOf(strangers)
    throw new ScenarioError(`faults[${index}].stranger`, names, fault.stranger)
  }
  for (const [index, { at }] of scenario.faults.entries()) {
    if (at >= scenario.healMs) {
      throw new ScenarioError(
        `faults[${index}].at`,
        worded('scenario.before-heal', 'a time before healMs ({ms})', { ms: scenario.healMs }),
        at,
      )
    }
  }
}
