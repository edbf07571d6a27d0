type Column = Uint8Array | Int32Array | Float64Array

/** Returns a larger copy. Pages that are never written cost no memory, so few large steps are cheapest. */
export function enlarged<Kind extends Column>(column: Kind): Kind {
  const factor = column.length < 1 << 25 ? 8 : 2
  const larger = new (column.constructor as new (length: number) => Kind)(factor * column.length)
  larger.set(column)
  return larger
}

/** A growing list of 32-bit integers. It lies outside the heap, so the garbage collector never walks it. */
export class IntList {
  items: Int32Array = new Int32Array(16)
  length = 0

  push(item: number): void {
    if (this.length === this.items.length) this.items = enlarged(this.items)
    this.items[this.length++] = item
  }

  /** The items, without a copy. */
  view(): Int32Array {
    return this.items.subarray(0, this.length)
  }
}

/** The members of group `g` are `members[starts[g]]` up to `members[starts[g + 1]]`, in rising order. */
export interface Groups {
  readonly starts: Int32Array
  readonly members: Int32Array
}

/** Groups the indexes of a column by its values, which must be below `count`. This is a counting sort. */
export function groupsOf(column: Int32Array, count: number): Groups {
  const starts = new Int32Array(count + 1)
  const members = new Int32Array(column.length)
  for (let i = 0; i < column.length; i++) starts[column[i]!]!++
  for (let group = 0; group < count; group++) starts[group + 1]! += starts[group]!
  for (let i = column.length - 1; i >= 0; i--) members[--starts[column[i]!]!] = i
  return { starts, members }
}
