import { timerMsMax } from '../system-clock.ts'

/** Validates a value. Returns what was expected, such as 'a function', or `undefined` if the value is valid. */
export type OptionRule = (value: unknown) => string | undefined

/** The limits of a number, both inclusive. */
interface Bounds {
  readonly min?: number
  readonly max?: number
}

function rule(expected: string, isValid: (value: unknown) => boolean): OptionRule {
  return (value) => (value === undefined || isValid(value) ? undefined : expected)
}

function between(min: number, max: number): string {
  return max >= Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`
}

/** The rules for `checkOptions`. Each accepts `undefined`, unless `required` wraps it. */
export const option: {
  /** Milliseconds. By default above 0, and at most what a timer can measure. */
  duration(bounds?: Bounds): OptionRule
  /** An integer, by default at least 1. `Infinity` passes if it is the `max`. */
  count(bounds?: Bounds): OptionRule
  /** Any number within the bounds, by default at least 1. Fractions and `Infinity` pass. */
  number(bounds?: Bounds): OptionRule
  oneOf(...values: readonly (string | number)[]): OptionRule
  /** A value that has these methods, such as a clock or a client. */
  having(...methods: readonly string[]): OptionRule
  required(rule: OptionRule): OptionRule
  readonly text: OptionRule
  readonly flag: OptionRule
  readonly callback: OptionRule
  /** An array with at least one item. */
  readonly list: OptionRule
  /** For a value that is checked where it is used. Its name is still protected against misspelling. */
  readonly any: OptionRule
} = {
  duration: ({ min, max = timerMsMax } = {}) =>
    rule(
      min === undefined
        ? `a number of milliseconds above 0${max === Number.POSITIVE_INFINITY ? '' : ` and at most ${max}`}`
        : `a number of milliseconds ${between(min, max)}`,
      (value) => typeof value === 'number' && value >= (min ?? Number.MIN_VALUE) && value <= max,
    ),
  count: ({ min = 1, max = Number.MAX_SAFE_INTEGER } = {}) =>
    rule(
      `a whole number ${between(min, max)}`,
      (value) =>
        typeof value === 'number' && Math.floor(value) === value && value >= min && value <= max,
    ),
  number: ({ min = 1, max = Number.POSITIVE_INFINITY } = {}) =>
    rule(
      `a number ${between(min, max)}`,
      (value) => typeof value === 'number' && value >= min && value <= max,
    ),
  oneOf: (...values) =>
    rule(`one of ${values.map((one) => JSON.stringify(one)).join(', ')}`, (value) =>
      values.some((one) => one === value),
    ),
  having: (...methods) =>
    rule(`an object with ${methods.map((name) => `${name}()`).join(', ')}`, (value) =>
      methods.every((name) => typeof Reflect.get(Object(value), name) === 'function'),
    ),
  // Every rule but `any` refuses `null`, and so names what it expects.
  required: (inner) => (value) => (value === undefined ? (inner(null) ?? 'given') : inner(value)),
  text: rule('a string', (value) => typeof value === 'string'),
  flag: rule('true or false', (value) => typeof value === 'boolean'),
  callback: rule('a function', (value) => typeof value === 'function'),
  list: rule(
    'an array with at least one item',
    (value) => Array.isArray(value) && value.length > 0,
  ),
  any: () => undefined,
}
