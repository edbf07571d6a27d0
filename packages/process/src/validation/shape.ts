/**
 * Strict schemas for untrusted values. Unknown fields are rejected, because a node forwards and persists what
 * it reads, and they could be of any size and depth.
 */

/** The fields of an untrusted value. */
export type Fields = Readonly<Record<string, unknown>>

/**
 * Validates a value. Returns `undefined` if it is valid, and otherwise the end of an error message: the path
 * to the invalid part, and what was expected there.
 */
export type Check = (value: unknown) => string | undefined

/** The upper bound of accepted numbers. It leaves headroom for exact increments. */
const numberMax = 2 ** 52

/** Whether a value is a non-null object. */
export function isRecord(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null
}

/** Whether there are exactly `known` fields. Once that many are validated, none can be unknown. */
export function hasFields(fields: Fields, known: number): boolean {
  let found = 0
  for (const _ in fields) found++
  return found === known
}

/** Whether a value is a non-negative integer. */
export function isCount(value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) < numberMax
}

/** Whether a value is a positive integer: a term, a session, a sequence number. */
export function isPositive(value: unknown): value is number {
  return isCount(value) && value > 0
}

/** Whether a value is a well-formed string. UTF-8 replaces lone surrogates, so different keys would collide. */
export function isText(value: unknown): value is string {
  return typeof value === 'string' && value.isWellFormed()
}

/** Whether a value is an integer. */
export function isWhole(value: unknown): boolean {
  return Number.isInteger(value) && Math.abs(value as number) < numberMax
}

/** A non-negative integer. */
export const count: Check = (value) =>
  isCount(value) ? undefined : ' must be a whole number of at least 0'

/** A positive integer. @internal */
export const positive: Check = (value) =>
  isPositive(value) ? undefined : ' must be a whole number of at least 1'

/** An integer. */
export const whole: Check = (value) => (isWhole(value) ? undefined : ' must be a whole number')

/** `true` or `false`. @internal */
export const flag: Check = (value) =>
  typeof value === 'boolean' ? undefined : ' must be true or false'

/** A well-formed Unicode string. */
export const text: Check = (value) => {
  if (isText(value)) return undefined
  return typeof value === 'string'
    ? ' must be well-formed Unicode, without half of a surrogate pair'
    : ' must be a string'
}

/** A string, or `null` for a missing one. */
export const textOrNull: Check = (value) => (value === null ? undefined : text(value))

/** A string of 1 to `lengthMax` characters. */
export function shortText(lengthMax: number): Check {
  return (value) => {
    const isShort = isText(value) && value !== '' && value.length <= lengthMax
    return isShort ? undefined : ` must be a string of 1 to ${lengthMax} characters`
  }
}

/** One of the given values. */
export function oneOf(...values: readonly unknown[]): Check {
  return (value) => (values.includes(value) ? undefined : ` must be ${values.join(' or ')}`)
}

/** Builds a check from a predicate and its error message. */
export function such(isValid: (value: unknown) => boolean, problem: string): Check {
  return (value) => (isValid(value) ? undefined : problem)
}

/** Refines a check with a further condition. */
export function where(check: Check, holds: (fields: Fields) => boolean, problem: string): Check {
  return (value) => check(value) ?? (holds(value as Fields) ? undefined : problem)
}

/** The check of an optional field. */
export interface Optional {
  readonly optional: Check
}

/** Marks a field as optional. */
export function optional(check: Check): Optional {
  return { optional: check }
}

/** The known fields of a record. */
export type KnownFields = Readonly<Record<string, Check | Optional>>

/** A record with these fields and no others. */
export function record(known: KnownFields): Check {
  const required: (readonly [name: string, check: Check])[] = []
  const optionals = new Map<string, Check>()
  for (const [name, field] of Object.entries(known)) {
    if (typeof field === 'function') required.push([name, field])
    else optionals.set(name, field.optional)
  }
  return (value) => {
    if (!isRecord(value) || Array.isArray(value)) return ' must be an object'
    for (const [name, check] of required) {
      const problem = check(value[name])
      if (problem !== undefined) return `.${name}${problem}`
    }
    return hasFields(value, required.length)
      ? undefined
      : checkOptionalFields(value, known, optionals)
  }
}

/** A union of records, discriminated by `type`. */
export function oneOfTypes(types: Readonly<Record<string, KnownFields | Check>>): Check {
  const checks = new Map<unknown, Check>()
  for (const [type, known] of Object.entries(types)) {
    checks.set(type, typeof known === 'function' ? known : record({ type: anything, ...known }))
  }
  return (value) => {
    if (!isRecord(value)) return ' must be an object'
    const check = checks.get(value['type'])
    return check === undefined ? `.type must be ${[...checks.keys()].join(' or ')}` : check(value)
  }
}

/** A list of at most `lengthMax` valid elements. */
export function listOf(check: Check, lengthMax: number = Number.POSITIVE_INFINITY): Check {
  return (value) => {
    if (!Array.isArray(value)) return ' must be a list'
    if (value.length > lengthMax) return ` must have at most ${lengthMax} elements`
    for (const [index, element] of (value as readonly unknown[]).entries()) {
      const problem = check(element)
      if (problem !== undefined) return `[${index}]${problem}`
    }
    return undefined
  }
}

/**
 * Formats a check's error: 'key must be a string' for a part of the value, and 'the command must be an object'
 * for the whole.
 *
 * @internal
 */
export function wrongIn(subject: string, found: string): string {
  return found.startsWith('.') ? found.slice(1) : `${subject}${found}`
}

/** Whether a check finds nothing wrong. */
export function passes(check: Check, value: unknown): boolean {
  return check(value) === undefined
}

const anything: Check = () => undefined

function checkOptionalFields(
  value: Fields,
  known: KnownFields,
  optionals: ReadonlyMap<string, Check>,
): string | undefined {
  for (const name in value) {
    if (!Object.hasOwn(known, name)) return `.${name.slice(0, 40)} is not a known field`
    const field = value[name]
    const problem = field === undefined ? undefined : optionals.get(name)?.(field)
    if (problem !== undefined) return `.${name}${problem}`
  }
  return undefined
}
