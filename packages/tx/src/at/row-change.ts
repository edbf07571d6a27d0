/** A row image, as a string that only its database understands. `null`: there is no such row. */
export type Image = string | null

/** One statement's change to one row. */
export interface RowChange {
  readonly table: string
  /** The primary key. It never changes. */
  readonly key: string
  readonly before: Image
  readonly after: Image
  /** Whether the row may have changed although its images are equal. */
  readonly isInexact?: boolean
}

/** A row's unique identity in its database. */
export function rowOf({ table, key }: Pick<RowChange, 'table' | 'key'>): string {
  return `${table}\0${key}`
}

/** The maximum number of rows that one branch may change: a rollback must read them all. */
export const rowsMax = 10_000
/** The maximum number of bytes of all images of one branch. */
export const bytesMax: number = 64 * 2 ** 20
