/**
 * Validates a limit. A comparison with `NaN` is always false, so an unchecked bound of `NaN` is no bound at
 * all.
 *
 * @throws {RangeError} unless `value` is an integer of at least `least`, or `Infinity` for no bound.
 *
 * @example
 * ```ts
 * checkBound('sizeMax', 8, 1)
 * checkBound('sizeMax', Infinity, 1)
 * let refusals = 0
 * for (const wrong of [0, 1.5, Number.NaN]) {
 *   try {
 *     checkBound('sizeMax', wrong, 1)
 *   } catch {
 *     refusals += 1
 *   }
 * }
 * if (refusals !== 3) throw new Error(String(refusals))
 * ```
 */
export function checkBound(name: string, value: number, least: 0 | 1): void {
  if (value >= least && (Number.isInteger(value) || value === Number.POSITIVE_INFINITY)) return
  throw new RangeError(
    `${name} must be an integer of at least ${least}, or Infinity, but it is ${value}`,
  )
}
