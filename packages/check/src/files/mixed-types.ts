/** Detects values that differ only in type, as when a driver returns numbers as strings. */
import {
  ednOf,
  isList,
  isMap,
  mixedText,
  retyped,
  typeMismatchText,
  type Value,
} from '../columns/value.ts'
import { MalformedHistory } from '../operation.ts'
import { readValue } from './event-reader.ts'
import { HistoryFileError } from './history-file-error.ts'
import type { Request } from './requests.ts'

/** Returns a validator for keys or ids. It throws `MalformedHistory` if a number or boolean also occurs as a string. */
export function mixedTypeGuard(): (value: Value, index: number) => void {
  const [plains, strings] = [new Set<Value>(), new Set<Value>()]
  return (value, index) => {
    const isString = typeof value === 'string'
    const plain = isString ? retyped(value) : value
    if (plain === undefined || typeof plain === 'object') return
    if (isString && String(plain) !== value) return
    const [own, other] = isString ? [strings, plains] : [plains, strings]
    own.add(plain)
    if (other.has(plain))
      throw new MalformedHistory('bad-operation', index, mixedText(plain, String(plain)))
  }
}

/**
 * Returns a validator for values that were read but never written. It throws `MalformedHistory` if one is in
 * `written` with another type. `written` is called at most once.
 */
export function unwrittenGuard(
  written: () => Iterable<Value>,
): (read: Request, value: Value) => void {
  let byUntypedValue: ReadonlyMap<string, Value> | undefined
  return (read, value) => {
    byUntypedValue ??= new Map(Array.from(written(), (one) => [ednOf(untyped(one)), one]))
    const match = byUntypedValue.get(ednOf(untyped(value)))
    if (match !== undefined && (typeof match !== 'string' || typeof value !== 'string'))
      throw new MalformedHistory('bad-operation', read.endIndex, typeMismatchText(value, match))
  }
}

/** The value with each string replaced by the number, boolean or collection that it spells. */
function untyped(value: Value): Value {
  if (typeof value === 'string') return retyped(value) ?? collectionIn(value) ?? value
  if (isList(value)) return value.map(untyped)
  if (!isMap(value)) return value
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, untyped(one ?? null)]))
}

function collectionIn(text: string): Value | undefined {
  if (!/^[[{]/.test(text)) return undefined
  try {
    return untyped(readValue(text))
  } catch (error) {
    if (error instanceof HistoryFileError) return undefined
    throw error
  }
}
