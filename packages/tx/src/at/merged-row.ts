/**
 * Undoes an update of a row in which another writer has changed other columns since. This is a three-way merge:
 *
 *            amount  title      update_time
 *   before   100     tea        09:00
 *   after     99     tea        09:01
 *   now       99     green tea  09:02
 *   merged   100     green tea  09:02
 */

/** How a column gets its values, which decides whether two writers conflict in it. */
export type ColumnRole =
  | 'plain'
  /** The database sets it at every update, so its value belongs to the latest writer. */
  | 'automatic'
  /** The database sets it at some updates. A value that nobody has replaced is restored. */
  | 'conditional'
  /** A trigger may compute such columns from each other, and does not run in a rollback. They count as one column. */
  | 'linked'

/** The versions of a row, each with a value for every column. */
type Versions = Readonly<Record<'before' | 'after' | 'now', readonly string[]>>

/**
 * The row without the update, but with the other writer's changes. Returns `undefined` for a dirty write: the columns
 * that the update has changed have neither their new values nor their old ones.
 */
export function mergedRow(
  { before, after, now }: Versions,
  roles: readonly ColumnRole[],
): readonly string[] | undefined {
  const isChanged = (at: number): boolean => before[at] !== after[at]
  const hasLinkedChange = roles.some((role, at) => role === 'linked' && isChanged(at))
  const isCompared = roles.map((role, at) =>
    role === 'linked' ? hasLinkedChange : role === 'plain' && isChanged(at),
  )
  const matches = (image: readonly string[]): boolean =>
    image.length === now.length && image.every((value, at) => !isCompared[at] || value === now[at])
  if (!matches(after) && !matches(before)) return undefined
  return now.map((value, at) =>
    value === after[at] && roles[at] !== 'automatic' ? (before[at] ?? value) : value,
  )
}
