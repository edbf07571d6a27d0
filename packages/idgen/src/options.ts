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
