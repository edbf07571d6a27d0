import { checkOptions, option, type OptionRule, type OptionRules } from '@lockstep/process/async'
import { LockError } from './lock-error.ts'

/**
 * Any duration from 0 to `Infinity`.
 *
 * @internal
 */
export const anyDuration: OptionRule = option.duration({ min: 0, max: Number.POSITIVE_INFINITY })

/**
 * Validates options, and rejects bad ones with the `LockError` `invalid-option`.
 *
 * @internal
 */
export function checkLockOptions<Options extends object>(
  options: Options,
  rules: NoInfer<OptionRules<Options>>,
): void {
  checkOptions(options, rules, (text) => new LockError('invalid-option', text))
}
