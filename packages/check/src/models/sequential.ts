import { hashText } from '../hash.ts'
import type { Model } from '../model.ts'
import { describing } from './description.ts'

/**
 * Creates a model of an object whose state is small plain data, such as a counter or a lock. `apply` returns
 * the next state and the response. Both are compared as JSON, with `Map`, `Set` and `bigint` by value. Key
 * order is ignored in responses.
 *
 * @example
 * const counter = sequential(0, (count, op: 'add' | 'read') => {
 *   const after = op === 'add' ? count + 1 : count
 *   return [after, after]
 * })
 */
export function sequential<Op, Value, State>(
  init: State,
  apply: (state: State, op: Op) => readonly [after: State, response: Value],
): Model<Op, Value, State> {
  return {
    init,
    step(state, op, outcome) {
      const [after, response] = apply(state, op)
      return !outcome.known || textOf(outcome.value, true) === textOf(response, true)
        ? after
        : undefined
    },
    equal: (a, b) => textOf(a) === textOf(b),
    hash: (state) => hashText(textOf(state)),
    effect: (op) => textOf(op),
    ...describing<Op, Value>(textOf, (value) => ['returned', textOf(value)]),
  }
}

/** `apply` can observe a state's key order, so only responses are sorted. */
function textOf(value: unknown, isSorted = false): string {
  if (typeof value === 'bigint') return String(value)
  if (typeof value !== 'object' || value === null)
    return typeof value === 'number' ? String(value) : (JSON.stringify(value) ?? 'undefined')
  if (Array.isArray(value))
    return `[${value.map((item: unknown) => textOf(item ?? null, isSorted)).join()}]`
  if ('toJSON' in value) return JSON.stringify(value)
  const parts =
    value instanceof Map || value instanceof Set
      ? Array.from(value as Set<unknown>, (item) => textOf(item, isSorted))
      : Object.entries(value)
          .filter(([, field]) => field !== undefined)
          .map(([name, field]) => `${JSON.stringify(name)}:${textOf(field, isSorted)}`)
  return `{${(isSorted ? parts.sort() : parts).join()}}`
}
