/** Passes the values of an application's statement on to a query that has parts of it. */
import { type Fragment, type Token, textOf } from './tokens.ts'
import type { SentStatement } from './undo-log.ts'

/** The value of a parameter. `mysql2` also takes a single value, and values by name. */
export function parameterValue({ key = 0 }: Token, { values }: SentStatement): unknown {
  const isSingle = typeof key === 'number' && !Array.isArray(values)
  return Reflect.get(isSingle ? [values] : Object(values), key)
}

/** The text of a fragment with a `?` for each parameter, whose value is appended to `bound`. */
export function bindPositionally(
  fragment: Fragment,
  statement: SentStatement,
  bound: unknown[],
): string {
  return textOf(fragment, (token) => {
    bound.push(parameterValue(token, statement))
    return '?'
  })
}
