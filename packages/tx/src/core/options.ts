import { checkOptions, option, type OptionRule, type OptionRules } from '@lockstep/process/async'
import { TxError } from './tx-error.ts'

/** A duration from 0 to `Infinity`. */
export const anyDuration: OptionRule = option.duration({ min: 0, max: Number.POSITIVE_INFINITY })

export const clockRule: OptionRule = option.having('elapsed', 'sleep')

/** @throws {TxError} `invalid-option`. */
export function checkTxOptions<Options extends object>(
  options: Options,
  rules: NoInfer<OptionRules<Omit<Options, symbol>>>,
): void {
  checkOptions<Omit<Options, symbol>>(options, rules, (text) => new TxError('invalid-option', text))
}
