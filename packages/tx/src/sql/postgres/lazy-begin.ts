import { sendBehind } from './first-statement.ts'
import type { PostgresConnection } from './postgres-pool.ts'

/** The `query` of `pg`, in any of its forms. */
type Run = (...statement: readonly unknown[]) => unknown

/**
 * Returns a `query` whose first statement begins a transaction, by the statements of `opening`.
 *
 * No statement runs before the transaction has begun, because it would commit by itself. If the
 * transaction cannot begin, all statements fail with that error.
 */
export function lazyBegin<Connection extends PostgresConnection>(
  connection: Connection,
  opening: readonly string[],
): Connection['query'] {
  const run: Run = (...statement) => (connection.query as Run)(...statement)
  let beginning: Promise<unknown> | undefined
  let hasBegun = false
  const query: Run = (...statement) => {
    if (hasBegun) return run(...statement)
    if (beginning !== undefined) return runAfter(beginning, run, statement)
    const first = sendBehind(connection, opening, statement)
    beginning = first?.begun ?? connection.query(opening.join('; '))
    beginning.then(
      () => {
        hasBegun = true
      },
      () => undefined,
    )
    return first?.answer ?? runAfter(beginning, run, statement)
  }
  return query as Connection['query']
}

/** Runs a statement later. Returns now what `pg` would: nothing for a callback, the cursor, or a promise. */
function runAfter(ready: Promise<unknown>, run: Run, statement: readonly unknown[]): unknown {
  const answer = ready.then(() => run(...statement))
  const [first, last] = [statement[0], statement.at(-1)]
  if (isCursor(first)) {
    answer.catch((error: unknown) => first.handleError(error))
    return first
  }
  if (typeof last !== 'function') return answer
  answer.catch(last as (error: unknown) => void)
  return undefined
}

function isCursor(value: unknown): value is { handleError(error: unknown): void } {
  return typeof value === 'object' && value !== null && 'submit' in value
}
