import { warnOnce } from '@lockstep/process/internal'

/**
 * The input for the later phases of an action that may have changed it. What the action has consumed or overwritten is
 * as it was given, or a compensation would take back too little. What it has only filled in, such as a generated key,
 * is kept.
 */
export function asGiven(action: string, given: unknown, left: unknown): unknown {
  if (isFilledIn(given, left)) return left
  warnOnce(
    `'${action}' has changed its input. Its later phases get the values that it was given: return what else they need`,
  )
  if (!isRecord(given) || !isRecord(left)) return given
  const fields = Object.entries(given).map(([key, one]) => [key, asGiven(action, one, left[key])])
  return Object.setPrototypeOf(
    { ...left, ...Object.fromEntries(fields) },
    Object.getPrototypeOf(given),
  )
}

/** Whether the two differ only where `given` has no value, or an empty collection. */
function isFilledIn(given: unknown, left: unknown): boolean {
  if (given === undefined || given === null || typeof given === 'function') return true
  if (isRecord(given) && isRecord(left))
    return Object.entries(given).every(([key, one]) => isFilledIn(one, left[key]))
  if (given instanceof Date && left instanceof Date)
    return Object.is(given.getTime(), left.getTime())
  if (!isCollection(given) || !isCollection(left)) return Object.is(given, left)
  const [before, after] = [[...given], [...left]]
  if (before.length !== after.length) return before.length === 0
  return before.every((one, at) => isFilledIn(one, after[at]))
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return Object.prototype.toString.call(value) === '[object Object]'
}

function isCollection(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && Symbol.iterator in value
}
