import type { Fact } from '@lockstep/process'
import type { ResolvedScenario, Scenario } from '../scenario.ts'
import type { Preset } from './form.ts'
import type { Lab } from './lab.ts'

/** The preset that a scenario's settings came from; `undefined` in a lab without presets. */
export function presetOf<Config, Op, Value>(
  { form }: Lab<Config, Op, Value>,
  { like }: Pick<Scenario, 'like'>,
): Preset<Config> | undefined {
  return form?.presets?.find(({ name, checked }) =>
    like === undefined ? checked === undefined : name === like,
  )
}

/** Where a scenario depends on something that its preset does not model. Each fact has its English as `text`. */
export function unmodelledIn<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  scenario: ResolvedScenario<Config, Op>,
): readonly Fact[] {
  const preset = presetOf(lab, scenario)
  if (preset?.checked === undefined) return []
  const keys = preset.unmodelledIn?.(scenario) ?? []
  return Object.entries(preset.unmodelled ?? {}).flatMap(([key, text]) =>
    keys.includes(key) ? [{ say: `unmodelled.${preset.name}.${key}`, text }] : [],
  )
}

/** Whether a scenario drops single messages, which TCP would send again. */
export function losesMessages({ net, links = [], faults }: ResolvedScenario<unknown>): boolean {
  const hasLossyLink = links.some(({ loss = 0 }) => loss > 0)
  return net.loss > 0 || hasLossyLink || faults.some((fault) => fault.do === 'lose')
}
