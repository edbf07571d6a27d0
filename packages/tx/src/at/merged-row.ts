/**
 * Undoes an update of a row in which another writer has changed other columns since. This is a three-way merge:
 *
 *            amount  title      update_time
 *   before   100     tea        09:00
 *   after     99     tea        09:01
 *   now       99     green tea  09:02
 *   merged   100     green tea  09:02
 *
 * An amount of 100 in `now` would be a dirty write like any other but 99: the writer may have added 1.
 */

/** How a column gets its values, which decides whether two writers conflict in it. */
export type ColumnRole =
  | 'plain'
  /** The database sets it at every update, so its value belongs to the latest writer. */
  | 'automatic'
  /** The same for an exact time, which shows if a writer has bypassed that. The old time is then restored. */
  | 'exact-time'
  /** The database counts the row's updates in it. */
  | 'counter'
  /** A trigger may have acted on its value for the other writer. An update that has changed it is never merged. */
  | 'unmergeable'

/** The versions of a row, each with a value for every column. */
type Versions = Readonly<Record<'before' | 'after' | 'now', readonly string[]>>

/**
 * The row without the update, but with the other writer's changes. Returns `undefined` for a dirty write: the images
 * do not show what the row would be if the update had never run.
 */
export function mergedRow(
  { before, after, now }: Versions,
  roles: readonly ColumnRole[],
): readonly string[] | undefined {
  if ([before, after, now].some(({ length }) => length !== roles.length)) return undefined
  const merged = roles.flatMap(
    (role, at) => mergedValue(role, before[at] ?? '', after[at] ?? '', now[at] ?? '') ?? [],
  )
  return merged.length === roles.length ? merged : undefined
}

function mergedValue(
  role: ColumnRole,
  before: string,
  after: string,
  now: string,
): string | undefined {
  if (before === after) return now
  const byRole: Record<ColumnRole, string | undefined> = {
    plain: now === after ? before : undefined,
    automatic: now,
    'exact-time': now === after ? before : now,
    counter: [before, after, now].every((one) => /^-?\d{1,19}$/.test(one))
      ? String(BigInt(before) + BigInt(now) - BigInt(after))
      : undefined,
    unmergeable: undefined,
  }
  return byRole[role]
}
