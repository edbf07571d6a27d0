/** Counts the sorted `values` that are at most `limit`, by binary search. */
export function countUpTo(values: readonly number[], limit: number): number {
  let low = 0
  let high = values.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((values[middle] as number) <= limit) low = middle + 1
    else high = middle
  }
  return low
}

/** A value that changes at some rows of a trace, and holds in between. */
export class Changes<T> {
  readonly rows: number[] = []
  readonly values: T[] = []

  /** Records the value from `row` on. Rows must not decrease, and the last write to a row wins. */
  record(row: number, value: T): void {
    if (this.rows.at(-1) === row) this.values[this.values.length - 1] = value
    else {
      this.rows.push(row)
      this.values.push(value)
    }
  }

  /** The value after `row` happened; `undefined` before the first change. */
  after(row: number): T | undefined {
    return this.values[countUpTo(this.rows, row) - 1]
  }

  /** Discards the changes from `row` on. */
  truncate(row: number): void {
    const kept = countUpTo(this.rows, row - 1)
    this.rows.length = kept
    this.values.length = kept
  }
}

/** A change history per key, created on first use. */
export class ChangesByKey<Key, T> {
  readonly all: Map<Key, Changes<T>> = new Map()

  of(key: Key): Changes<T> {
    const known = this.all.get(key)
    if (known !== undefined) return known
    const made = new Changes<T>()
    this.all.set(key, made)
    return made
  }

  after(key: Key, row: number): T | undefined {
    return this.all.get(key)?.after(row)
  }
}
