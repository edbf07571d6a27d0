/**
 * What a value of unknown origin must be. Nothing else may be in it: a node sends on and writes
 * down what it reads, so an unknown field could be of any size and depth.
 */

/** The fields of a value of unknown origin. */
export type Fields = Readonly<Record<string, unknown>>

/**
 * Looks at a value. Returns `undefined` if the value is good. Otherwise returns the end of a
 * sentence: the path to what is wrong, and what was expected there.
 */
export type Check = (value: unknown) => string | undefined

/** The highest number that is accepted. It leaves room to count on exactly. */
const numberMax = 2 ** 52

/** Whether a value has fields. */
export function isRecord(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null
}

/** Whether there are exactly so many fields. After as many were looked at, none is unknown. */
export function hasFields(fields: Fields, known: number): boolean {
  let found = 0
  for (const _ in fields) found++
  return found === known
}

/** Whether a value is a whole number from 0 on. */
export function isCount(value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) < numberMax
}

/** Whether a value is a whole number from 1 on: a term, a session, a sequence number. */
export function isPositive(value: unknown): value is number {
  return isCount(value) && value > 0
}

/**
 * Whether a value is a text that UTF-8 can say. Half of a surrogate pair becomes another character
 * on its way, so two different keys would become one.
 */
export function isText(value: unknown): value is string {
  return typeof value === 'string' && value.isWellFormed()
}

/** Whether a value is a whole number of any sign. */
export function isWhole(value: unknown): boolean {
  return Number.isInteger(value) && Math.abs(value as number) < numberMax
}

/** A whole number from 0 on. */
export const count: Check = (value) =>
  isCount(value) ? undefined : ' must be a whole number from 0 on'

/** A whole number from 1 on. @internal */
export const positive: Check = (value) =>
  isPositive(value) ? undefined : ' must be a whole number from 1 on'

/** A whole number of any sign. */
export const whole: Check = (value) => (isWhole(value) ? undefined : ' must be a whole number')

/** `true` or `false`. @internal */
export const flag: Check = (value) =>
  typeof value === 'boolean' ? undefined : ' must be true or false'

/** A text that UTF-8 can say. */
export const text: Check = (value) => {
  if (isText(value)) return undefined
  return typeof value === 'string'
    ? ' must be well-formed Unicode, without half of a surrogate pair'
    : ' must be a text'
}

/** A text, or `null` for a missing one. */
export const textOrNull: Check = (value) => (value === null ? undefined : text(value))

/** A text of at least one character and at most so many. */
export function shortText(lengthMax: number): Check {
  return (value) => {
    const isShort = isText(value) && value !== '' && value.length <= lengthMax
    return isShort ? undefined : ` must be a text of 1 to ${lengthMax} characters`
  }
}

/** One of some values. */
export function oneOf(...values: readonly unknown[]): Check {
  return (value) => (values.includes(value) ? undefined : ` must be ${values.join(' or ')}`)
}

/** What a check returns, for a condition that the machine or the caller decides. */
export function such(isGood: (value: unknown) => boolean, wrong: string): Check {
  return (value) => (isGood(value) ? undefined : wrong)
}

/** A good value for which a condition holds too. */
export function where(check: Check, holds: (fields: Fields) => boolean, wrong: string): Check {
  return (value) => check(value) ?? (holds(value as Fields) ? undefined : wrong)
}

/** A field that may be left out. */
export interface Optional {
  readonly optional: Check
}

/** A field that may be left out. */
export function optional(check: Check): Optional {
  return { optional: check }
}

/** The known fields of a record. */
export type KnownFields = Readonly<Record<string, Check | Optional>>

/** A record with these fields and no others. */
export function record(known: KnownFields): Check {
  const needed: (readonly [name: string, check: Check])[] = []
  const others = new Map<string, Check>()
  for (const [name, field] of Object.entries(known)) {
    if (typeof field === 'function') needed.push([name, field])
    else others.set(name, field.optional)
  }
  return (value) => {
    if (!isRecord(value) || Array.isArray(value)) return ' must be an object'
    for (const [name, check] of needed) {
      const wrong = check(value[name])
      if (wrong !== undefined) return `.${name}${wrong}`
    }
    return hasFields(value, needed.length) ? undefined : wrongWithOthers(value, known, others)
  }
}

/** Records whose `type` says which other fields they have. */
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

/** A list of good elements, at most so many. */
export function listOf(check: Check, lengthMax: number = Number.POSITIVE_INFINITY): Check {
  return (value) => {
    if (!Array.isArray(value)) return ' must be a list'
    if (value.length > lengthMax) return ` must have at most ${lengthMax} elements`
    for (const [index, element] of (value as readonly unknown[]).entries()) {
      const wrong = check(element)
      if (wrong !== undefined) return `[${index}]${wrong}`
    }
    return undefined
  }
}

/**
 * Says what a check found wrong: 'key must be a text' for a part of the value, and 'the command
 * must be an object' for the whole.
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

function wrongWithOthers(
  value: Fields,
  known: KnownFields,
  others: ReadonlyMap<string, Check>,
): string | undefined {
  for (const name in value) {
    if (!Object.hasOwn(known, name)) return `.${name.slice(0, 40)} is not a known field`
    const field = value[name]
    const wrong = field === undefined ? undefined : others.get(name)?.(field)
    if (wrong !== undefined) return `.${name}${wrong}`
  }
  return undefined
}
