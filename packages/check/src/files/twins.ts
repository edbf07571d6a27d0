/** Twins are values that differ only in their types, because a driver returned strings for what it was given. */
import { ednOf, isList, isMap, mixedText, twinOf, twinText, type Value } from '../columns/value.ts'
import { MalformedHistory } from '../operation.ts'
import { readValue } from './event-reader.ts'
import { HistoryFileError } from './history-file-error.ts'
import type { Request } from './requests.ts'

/** Meets the keys or ids of a history. It throws `MalformedHistory` if one is both a number or boolean and its string. */
export function twinGuard(): (value: Value, index: number) => void {
  const [plains, strings] = [new Set<Value>(), new Set<Value>()]
  return (value, index) => {
    const isString = typeof value === 'string'
    const plain = isString ? twinOf(value) : value
    if (plain === undefined || typeof plain === 'object') return
    if (isString && String(plain) !== value) return
    const [own, other] = isString ? [strings, plains] : [plains, strings]
    own.add(plain)
    if (other.has(plain))
      throw new MalformedHistory('bad-operation', index, mixedText(plain, String(plain)))
  }
}

/**
 * Meets the values that are read although nobody wrote them. It throws `MalformedHistory` if one has a twin among
 * `written`, which is called at most once.
 */
export function unwrittenGuard(
  written: () => Iterable<Value>,
): (read: Request, value: Value) => void {
  let twins: ReadonlyMap<string, Value> | undefined
  return (read, value) => {
    twins ??= new Map(Array.from(written(), (one) => [ednOf(untyped(one)), one]))
    const twin = twins.get(ednOf(untyped(value)))
    if (twin !== undefined && (typeof twin !== 'string' || typeof value !== 'string'))
      throw new MalformedHistory('bad-operation', read.endIndex, twinText(value, twin))
  }
}

/** The value with each string replaced by the number, boolean or collection that it spells. */
function untyped(value: Value): Value {
  if (typeof value === 'string') return twinOf(value) ?? collectionIn(value) ?? value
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
