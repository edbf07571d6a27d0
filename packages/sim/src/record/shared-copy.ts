/**
 * A copy of the plain data `next` that reuses every equal part of `known`, an earlier result. So it is `known` itself
 * if nothing changed. A structured clone keeps shared parts shared, so the page receives and stores them once.
 */
export function sharedCopy<Data>(known: Data | undefined, next: Data): Data {
  if (typeof next !== 'object' || next === null) return next
  if (Array.isArray(next)) return sharedList(known, next) as Data
  return sharedRecord(known, next as Fields) as Data
}

type Fields = Readonly<Record<string, unknown>>

function sharedList(known: unknown, next: readonly unknown[]): readonly unknown[] {
  if (!Array.isArray(known)) return next.map((item) => sharedCopy(undefined, item))
  let copy: unknown[] | undefined = known.length === next.length ? undefined : []
  for (let i = 0; i < next.length; i++) {
    const item = sharedCopy<unknown>(known[i], next[i])
    if (copy === undefined && !Object.is(item, known[i])) copy = known.slice(0, i)
    copy?.push(item)
  }
  return copy ?? known
}

function sharedRecord(known: unknown, next: Fields): Fields {
  const isRecord = typeof known === 'object' && known !== null && !Array.isArray(known)
  const before = isRecord ? (known as Fields) : undefined
  let copy: Record<string, unknown> | undefined
  let spareFields = 0
  for (const name in next) {
    const value = sharedCopy(before?.[name], next[name])
    if (value !== undefined) spareFields--
    if (copy === undefined && Object.is(value, before?.[name])) continue
    copy ??= fieldsOf(before, next)
    copy[name] = value
  }
  if (copy !== undefined) return copy
  for (const name in before) if (before[name] !== undefined) spareFields++
  return before !== undefined && spareFields === 0 ? before : fieldsOf(before, next)
}

/** The values of `source` under the names of `names`. */
function fieldsOf(source: Fields | undefined, names: Fields): Record<string, unknown> {
  const fields: Record<string, unknown> = {}
  for (const name in names) fields[name] = source?.[name]
  return fields
}
