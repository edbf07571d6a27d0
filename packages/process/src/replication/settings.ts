import { option, type OptionRule } from '../async/option-rules.ts'
import { checkOptions, type OptionRules } from '../async/options.ts'

/** The settings that always have a default, from which `withDefaults` can infer a rule. */
type Inferred<Config> = {
  [Name in keyof Config]-?: Config[Name] extends number | boolean ? Name : never
}[keyof Config]

/** The rules for `withDefaults`. The type checker demands one for each setting whose default does not imply it. */
export type SettingRules<Config, Options = Config> = Partial<OptionRules<Options>> &
  OptionRules<Omit<Options, Inferred<Config>>>

/**
 * Validates the settings of a node, and fills in the defaults. A setting without a rule is a flag or a number
 * of at least 1, as its default shows.
 *
 * @throws {InvalidOptionError} if a setting is misspelt or breaks its rule.
 */
export function withDefaults<Config extends object, Options extends object>(
  defaults: Config,
  options: Options,
  rules: NoInfer<Partial<OptionRules<Config & Options>>> = {},
): Config & Options {
  const defaultRules: Record<string, OptionRule> = {}
  for (const [name, value] of Object.entries(defaults)) {
    defaultRules[name] = typeof value === 'boolean' ? option.flag : option.number()
  }
  checkOptions<object>(options, { ...defaultRules, ...rules })
  const given = Object.entries(options).filter(([, value]) => value !== undefined)
  return { ...defaults, ...(Object.fromEntries(given) as Options) }
}
