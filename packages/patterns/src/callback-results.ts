/** Interprets the return values of application callbacks. */

/**
 * Interprets a guard's result. A truthy value allows, and any other one blocks, including a forgotten
 * `return`.
 *
 * @throws {TypeError} for a promise, which is truthy whatever it resolves with.
 *
 * @example
 * ```ts
 * if (!isAllowing('yes') || isAllowing(undefined)) throw new Error('only a truthy value allows')
 * ```
 */
export function isAllowing(result: unknown): boolean {
  if (!isThenable(result)) return Boolean(result)
  // The error below reports the bug. An unhandled rejection must not crash the process as well.
  result.then(undefined, () => undefined)
  throw new TypeError(
    'a guard must be synchronous, but it returned a promise: await the result first',
  )
}

/**
 * Whether a guard was left out. Plain JavaScript also writes `null` for that.
 *
 * @example
 * ```ts
 * if (!isAbsent(null) || isAbsent(() => false)) throw new Error('null is no guard')
 * ```
 */
export function isAbsent(guard: unknown): guard is null | undefined {
  return guard === undefined || guard === null
}

/**
 * Forwards the rejection of a listener that is not awaited to its `onError`.
 *
 * @example
 * ```ts
 * const heard = await new Promise((onError) => onRejection(Promise.reject(new RangeError()), onError))
 * if (!(heard instanceof RangeError)) throw new Error('the rejection was lost')
 * ```
 */
export function onRejection(
  result: unknown,
  onError: ((error: unknown) => void) | undefined,
): void {
  if (onError !== undefined && isThenable(result)) result.then(undefined, onError)
}

function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === 'function'
}
