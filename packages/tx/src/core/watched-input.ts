/**
 * An action can change its input in two ways. If it assigns a field, such as a generated key or a reduced amount, its
 * later phases need that value. If it works a list off, they need the whole list, or a compensation refunds nothing.
 */
import { warnOnce } from '@lockstep/process/internal'

type Entry = readonly [key: unknown, value: unknown]

/**
 * Call this before an action, and the returned function after it. That gives the input for the later phases: a list,
 * map or set that has shrunk has its items again. The input itself stays as the action has left it.
 */
export function watchInput(action: string, input: unknown): () => unknown {
  const given = new Map<unknown, readonly Entry[]>()
  const found = [input]
  for (const value of found) {
    const entries = given.has(value) ? undefined : entriesOf(value)
    if (entries === undefined) continue
    given.set(value, entries)
    for (const [, part] of entries) found.push(part)
  }
  const restore = (value: unknown, restored: Map<unknown, unknown>): unknown => {
    const before = given.get(value)
    if (before === undefined) return value
    if (restored.has(value)) return restored.get(value)
    restored.set(value, value)
    const after = entriesOf(value) ?? []
    const hasShrunk = Symbol.iterator in Object(value) && after.length < before.length
    if (hasShrunk)
      warnOnce(`'${action}' has removed items from its input. Its later phases get all of them`)
    else if (isOverwritten(before, new Map(after)))
      warnOnce(
        `'${action}' has overwritten a part of its input. Its later phases get the new value`,
      )
    const entries = (hasShrunk ? before : after).map(
      ([key, part]): Entry => [key, restore(part, restored)],
    )
    if (hasShrunk || entries.some(([, part], at) => !Object.is(part, after[at]?.[1])))
      restored.set(value, rebuilt(value, entries))
    return restored.get(value)
  }
  return () => restore(input, new Map())
}

function isOverwritten(before: readonly Entry[], after: ReadonlyMap<unknown, unknown>): boolean {
  return before.some(([key, part]) => (part ?? null) !== null && !Object.is(part, after.get(key)))
}

/** `undefined` unless the value is a collection or a plain object. */
function entriesOf(value: unknown): readonly Entry[] | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  if (Array.isArray(value) || value instanceof Map || value instanceof Set)
    return [...value.entries()]
  const name = Reflect.getPrototypeOf(value)?.constructor?.name ?? 'Object'
  return name === 'Object' ? Object.entries(value) : undefined
}

function rebuilt(like: unknown, entries: readonly Entry[]): unknown {
  const items = entries.map(([, part]) => part)
  if (Array.isArray(like)) return items
  if (like instanceof Set) return new Set(items)
  if (like instanceof Map) return new Map(entries)
  return Object.setPrototypeOf(Object.fromEntries(entries), Object.getPrototypeOf(like))
}
