/** The forms of `query` in `pg` and `mysql2`: with a promise, with a callback, or with a cursor. */

type Callback = (error: unknown, ...results: readonly unknown[]) => void

/** The SQL of a statement, which may be a query config. */
export function sqlOf(statement: readonly unknown[]): string {
  const [first] = statement
  if (typeof first === 'string') return first
  const { text, sql } = Object(first) as Readonly<Record<string, unknown>>
  const found = text ?? sql
  return typeof found === 'string' ? found : ''
}

/** Whether a statement of `pg` submits itself. */
function isCursor(value: unknown): value is { handleError(error: unknown): void } {
  return typeof value === 'object' && value !== null && 'submit' in value
}

function callbackIn(statement: readonly unknown[]): Callback | undefined {
  const { callback } = Object(statement[0]) as { readonly callback?: unknown }
  return [statement.at(-1), callback].find((one): one is Callback => typeof one === 'function')
}

/**
 * Returns what the client would for this form: the cursor, nothing for a callback, or the promise. If the
 * promise rejects, the cursor or the callback gets the error. Nobody would hold the promise in these forms.
 */
export function inQueryForm(statement: readonly unknown[], result: Promise<unknown>): unknown {
  const [first] = statement
  if (isCursor(first)) {
    result.catch((error: unknown) => first.handleError(error))
    return first
  }
  const reply = callbackIn(statement)
  if (reply === undefined) return result
  result.catch(reply)
  return undefined
}

/** Offers all forms on top of a function that returns a promise. `results` makes the arguments of a callback. */
export function withQueryForms<Result>(
  run: (...statement: readonly unknown[]) => Promise<Result>,
  results: (result: Result) => readonly unknown[] = (result) => [result],
): (...statement: readonly unknown[]) => unknown {
  return (...statement) => {
    const [first, ...rest] = statement
    const reply = isCursor(first) ? undefined : callbackIn(statement)
    if (reply === undefined) return inQueryForm(statement, run(...statement))
    const config = typeof first === 'object' ? { ...first, callback: undefined } : first
    void run(config, ...rest.filter((one) => one !== reply)).then(
      (result) => reply(null, ...results(result)),
      reply,
    )
    return undefined
  }
}
