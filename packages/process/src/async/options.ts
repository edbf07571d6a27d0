import { InvalidOptionError } from './errors.ts'
import { isMisspelling } from './misspelling.ts'
import { warnOnce } from './observer.ts'
import type { OptionRule } from './option-rules.ts'

/** A rule for each option, so that the type checker notices an option without one. */
export type OptionRules<Options> = { readonly [Name in keyof Options]-?: OptionRule }

const lenientRules = new WeakSet<OptionRule>()

/**
 * The rule for an option that an earlier release did not know, and so ignored. Its programs must keep working, so
 * a wrong value or a similar name causes only a warning. The option's reader must ignore a wrong value.
 */
export function lenient(rule: OptionRule): OptionRule {
  const marked: OptionRule = (value) => rule(value)
  lenientRules.add(marked)
  return marked
}

/**
 * Checks options before anything starts. `createError` makes the package's own error.
 *
 * An unknown name is refused if it resembles a known one that was not given, such as `ttlMS`, `timeout` or
 * `maxHolders`. Other names are left alone, because applications share one object of settings between
 * libraries.
 *
 * @throws {InvalidOptionError} unless `createError` is given.
 * @example
 * checkOptions(options, { ttlMs: option.duration(), client: option.text })
 */
export function checkOptions<Options extends object>(
  options: Options,
  rules: NoInfer<OptionRules<Options>>,
  createError: (message: string) => Error = (message) => new InvalidOptionError(message),
): void {
  const problem = mistakeIn(options, rules)
  if (problem !== undefined) throw createError(problem)
}

/** The error message of `checkOptions`, for calls that never throw; `undefined` if nothing is wrong. @internal */
export function mistakeIn(
  options: unknown,
  rules: Readonly<Record<string, OptionRule>>,
): string | undefined {
  if (typeof options !== 'object' || options === null) {
    return `the options must be an object, not ${describeValue(options)}`
  }
  for (const name in options) {
    if (Object.hasOwn(rules, name)) continue
    const suggestion = Object.keys(rules).find(
      (known) => Reflect.get(options, known) === undefined && isMisspelling(name, known),
    )
    if (suggestion === undefined) continue
    if (!isLenient(rules[suggestion]))
      return `there is no option ${name}: did you mean ${suggestion}?`
    warnOnce(`the option ${name} has no effect: did you mean ${suggestion}?`)
  }
  for (const name in rules) {
    const value: unknown = Reflect.get(options, name)
    const expected = rules[name]?.(value)
    if (expected === undefined) continue
    const problem = `must be ${expected}, not ${describeValue(value)}`
    if (!isLenient(rules[name])) return `${name} ${problem}`
    warnOnce(`the option ${name} has no effect: it ${problem}`)
  }
  return undefined
}

function isLenient(rule: OptionRule | undefined): boolean {
  return rule !== undefined && lenientRules.has(rule)
}

/** Long strings and objects are not repeated, because they may hold a password. */
function describeValue(value: unknown): string {
  if (typeof value === 'string')
    return value.length > 12 ? `this string of ${value.length} characters` : JSON.stringify(value)
  if (typeof value === 'function') return 'a function'
  if (typeof value === 'bigint') return `${value}n`
  if (Array.isArray(value)) return `an array of ${value.length}`
  return typeof value === 'object' && value !== null ? 'this object' : String(value)
}
