import { checkOptions, option, type OptionRule, type OptionRules } from '@lockstep/process/async'
import { IdError } from './id-error.ts'

/** Any time from 0 to `Infinity`. */
export const anyDuration: OptionRule = option.duration({ min: 0, max: Number.POSITIVE_INFINITY })

/** @throws {IdError} `invalid-option`. */
export function checkIdOptions<Options extends object>(
  options: Options,
  rules: NoInfer<OptionRules<Omit<Options, symbol>>>,
): void {
  checkOptions<Omit<Options, symbol>>(options, rules, (text) => new IdError('invalid-option', text))
}

/**
 * Refuses a number that may have been rounded. A counter that starts below the ids in use repeats them.
 *
 * @throws {IdError} `invalid-option`.
 */
export function checkExact(values: Readonly<Record<string, unknown>>): void {
  for (const [name, value] of Object.entries(values)) {
    if (typeof value !== 'number' || Number.isSafeInteger(value)) continue
    throw new IdError('invalid-option', `${name} must be a bigint, not the number ${value}`)
  }
}
