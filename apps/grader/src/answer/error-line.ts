/** The name that a submission has in stack traces. */
export const fileName = 'answer.ts'

/** JavaScriptCore, the engine of Safari, gives the frames of evaluated code no location. Only it has `line`. */
export const stacksLackLines: boolean = 'line' in new Error()

/**
 * The line of the submission that threw an error, or whose call did. `undefined` if the submission had no part in it.
 * `reachedLine` is that of the last statement that began.
 */
export function lineOf(error: unknown, reachedLine: number | undefined): number | undefined {
  if (!(error instanceof Error)) return undefined
  const { stack = '' } = error
  const line = /[( @]answer\.ts:(\d+)/.exec(stack)?.[1]
  if (line !== undefined) return Number(line)
  if (!('line' in error) || !/@$/m.test(stack)) return undefined
  // `line` belongs to the innermost frame, which has a `sourceURL` unless it is the submission's.
  return 'sourceURL' in error ? reachedLine : Number(error.line)
}
