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
    const suggestion = intendedName(options, name, Object.keys(rules))
    if (suggestion === undefined) continue
    if (!isLenient(rules[suggestion]))
      return `there is no option ${name}: did you mean ${suggestion}?`
    warnOfIgnored(name, suggestion)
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

/**
 * Warns once of each option of a call whose name resembles a `known` one. It never throws, because released
 * programs make such calls. Values and other unknown names are left alone.
 */
export function warnOfMisspelling<Options extends object>(
  options: Options | undefined,
  known: NoInfer<readonly (keyof Options & string)[]>,
): void {
  if (typeof options !== 'object') return
  for (const name in options) {
    if (known.includes(name)) continue
    const suggestion = intendedName(options, name, known)
    if (suggestion !== undefined) warnOfIgnored(name, suggestion)
  }
}

/** The known option that an unknown name resembles, unless that option is given too. */
function intendedName(options: object, name: string, known: readonly string[]): string | undefined {
  return known.find((one) => Reflect.get(options, one) === undefined && isMisspelling(name, one))
}

function warnOfIgnored(name: string, suggestion: string): void {
  warnOnce(`the option ${name} has no effect: did you mean ${suggestion}?`)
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
