/** Of a list or a table, the inspector gets this many entries, and of a string this many characters. */
const entriesMax = 200
const charactersMax = 1_000
const valuesMax = 5_000

/** A copy of a process's view that is small enough for every viewer. It says where something was left out. */
export function boundedView(view: unknown): unknown {
  let left = valuesMax
  const copy = (value: unknown): unknown => {
    left--
    if (typeof value === 'string')
      return value.length > charactersMax ? `${value.slice(0, charactersMax)}…` : value
    if (typeof value !== 'object' || value === null) return value
    if (value instanceof Uint8Array) return value.slice(0, charactersMax)
    if (left <= 0) return '…'
    const all: readonly (readonly [unknown, unknown])[] =
      value instanceof Map || Array.isArray(value) ? [...value.entries()] : Object.entries(value)
    // The newest entries of a list are at its end.
    const kept = all.slice(-entriesMax).map(([key, one]) => [key, copy(one)] as const)
    const omitted = all.length - kept.length
    const entries = omitted > 0 ? [['…', `+${omitted}`] as const, ...kept] : kept
    if (Array.isArray(value))
      return entries.map(([key, one]) => (key === '…' ? `… +${omitted}` : one))
    return value instanceof Map ? new Map(entries) : Object.fromEntries(entries)
  }
  return copy(view)
}
