import { configLimits } from './schema-limits.ts'
import type { SettingOption } from './setting.ts'
import type { SettingDeclaration, SettingValue } from '../lab/form.ts'
import type { Lab } from '../lab/lab.ts'
import { resolveConflicts } from './conflicts.ts'

/** The chosen value of each part of a system, by the name of its setting. */
export type Design = Readonly<Record<string, SettingValue>>

/** The settings that choose a lab's parts, in the order of its form. */
export function partsOf<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
): readonly SettingDeclaration<Config>[] {
  return lab.form?.settings?.filter(({ isPart }) => isPart === true) ?? []
}

/** The parts that have an effect in a complete config, with their values. */
export function designIn<Config, Op, Value>(lab: Lab<Config, Op, Value>, config: Config): Design {
  const effective = partsOf(lab).filter((part) => part.applies?.(config) ?? true)
  return Object.fromEntries(effective.map(({ name }) => [name, Object(config)[name] ?? null]))
}

/** All values of a part: those that it labels first, in that order. */
export function valuesOf(lab: Lab, part: SettingDeclaration): readonly SettingValue[] {
  const limits = configLimits(lab.schemas.config, lab.config).get(part.name)
  const values = limits?.type === 'boolean' ? [false, true] : (limits?.choices ?? part.values ?? [])
  const labelled = Object.keys(part.choices ?? {})
  const rank = (value: SettingValue): number =>
    labelled.includes(String(value)) ? labelled.indexOf(String(value)) : labelled.length
  return values.toSorted((a, b) => rank(a) - rank(b))
}

/** The values of a setting with their labels, and why some cannot be chosen beside the others in `config`. */
export function optionsOf(
  lab: Lab,
  part: SettingDeclaration,
  config: object,
): readonly SettingOption[] {
  return valuesOf(lab, part).map((value) => {
    const { remaining } = resolveConflicts(lab.form, { ...config, [part.name]: value }, [part.name])
    const label = part.choices?.[String(value)] ?? String(value)
    return { value, label, ...(remaining && { whyNot: remaining.why }) }
  })
}
