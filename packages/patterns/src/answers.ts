/** Reads what the callbacks of an application return. */

/**
 * Reads what a guard has returned. A truthy value allows, and any other one blocks, also a forgotten `return`.
 *
 * @throws {TypeError} for a promise, which is truthy whatever it resolves with.
 *
 * @example
 * ```ts
 * if (!isAllowing('yes') || isAllowing(undefined)) throw new Error('only a truthy value allows')
 * ```
 */
export function isAllowing(answer: unknown): boolean {
  if (!isThenable(answer)) return Boolean(answer)
  // The error below reports the mistake. A rejection must not end the program as well.
  answer.then(undefined, () => undefined)
  throw new TypeError(
    'a guard must decide at once, but it returned a promise: await the answer first',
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
 * Gives the rejection of a listener that is not awaited to its `onError`.
 *
 * @example
 * ```ts
 * const heard = await new Promise((onError) => onRejection(Promise.reject(new RangeError()), onError))
 * if (!(heard instanceof RangeError)) throw new Error('the rejection was lost')
 * ```
 */
export function onRejection(
  answer: unknown,
  onError: ((error: unknown) => void) | undefined,
): void {
  if (onError !== undefined && isThenable(answer)) answer.then(undefined, onError)
}

function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === 'function'
}
