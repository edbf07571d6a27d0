import { type Changes, countUpTo } from '../run/changes.ts'
import type { Run } from '../run/run.ts'

/** A value, and when it began to hold. */
export interface TimedValue<T> {
  readonly row: number
  readonly at: number
  readonly value: T
}

/** The value that held at a time, and all changes from there up to a row. */
export function changesSince<T>(
  run: Run,
  changes: Changes<T> | undefined,
  from: number,
  lastRow: number,
): readonly TimedValue<T>[] {
  if (changes === undefined) return []
  const end = countUpTo(changes.rows, lastRow)
  const first = Math.max(0, Math.min(end, countUpTo(changes.rows, run.rowAt(from))) - 1)
  return changes.values.slice(first, end).map((value, i) => {
    const row = changes.rows[first + i] ?? 0
    // A live run reports a change before it has the row.
    return { row, at: row < run.length ? run.timeOf(row) : run.end, value }
  })
}

/** The names that occur more than once. */
export function repeated(names: readonly (string | undefined)[]): ReadonlySet<string | undefined> {
  return new Set(names.filter((name, at) => name !== undefined && names.indexOf(name) !== at))
}
