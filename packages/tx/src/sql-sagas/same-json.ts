import { splitTypes } from '../core/typed-values.ts'

/**
 * Whether two values have the same JSON, whatever the order of their properties. Their types do not count, because a
 * saga of an earlier release has a string where the same input now has a date.
 */
export function isSameJson(one: unknown, other: unknown): boolean {
  const [json] = splitTypes({ one, other })
  return JSON.stringify(json.one, sorted) === JSON.stringify(json.other, sorted)
}

function sorted(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
}
