import { checkOptions, option, type OptionRule, type OptionRules } from '@lockstep/process/async'
import { TxError } from './tx-error.ts'

/** A duration from 0 to `Infinity`. */
export const anyDuration: OptionRule = option.duration({ min: 0, max: Number.POSITIVE_INFINITY })

export const clockRule: OptionRule = option.having('elapsed', 'sleep')

/** A limit that a count is compared with. It need not be whole. */
export function atLeast(min: number): OptionRule {
  return (value = min) =>
    typeof value === 'number' && value >= min ? undefined : `a number of at least ${min}`
}

/** @throws {TxError} `invalid-option`. */
export function checkTxOptions<Options extends object>(
  options: Options,
  rules: NoInfer<OptionRules<Omit<Options, symbol>>>,
): void {
  checkOptions<Omit<Options, symbol>>(options, rules, (text) => new TxError('invalid-option', text))
}
