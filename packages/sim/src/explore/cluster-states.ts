/**
 * The visited cluster states, in order of discovery. A state is a row of numbers plus its usage of each
 * bound. Rows are compared in full, never by hash alone.
 */
export class ClusterStates {
  size = 0
  readonly #width: number
  readonly #bounds: number
  #rows: Int32Array
  #used: Uint8Array
  #parents: Int32Array
  /** Open addressing: the number of a state plus 1, or 0. At most half of the slots are taken. */
  #slots: Int32Array

  constructor(width: number, bounds: number) {
    const capacity = 1024
    this.#width = width
    this.#bounds = bounds
    this.#rows = new Int32Array(capacity * width)
    this.#used = new Uint8Array(capacity * bounds)
    this.#parents = new Int32Array(capacity)
    this.#slots = new Int32Array(2 * capacity)
  }

  /** The bytes that a resize would allocate if `states` more were added; 0 if they fit. */
  growthBytes(states: number): number {
    if (this.size + states < this.#parents.length) return 0
    const parts = [this.#rows, this.#used, this.#parents, this.#slots]
    return 2 * parts.reduce((sum, { byteLength }) => sum + byteLength, 0)
  }

  row(state: number): Int32Array {
    return this.#rows.subarray(state * this.#width, (state + 1) * this.#width)
  }

  used(state: number): Uint8Array {
    return this.#used.subarray(state * this.#bounds, (state + 1) * this.#bounds)
  }

  /** The state from which this one was first reached; -1 for a first state. */
  parent(state: number): number {
    return this.#parents[state] as number
  }

  /** Adds a state, unless it is subsumed by the same row with no higher usage of any bound. */
  add(row: Int32Array, used: Uint8Array, parent: number): void {
    const slots = this.#slots
    const mask = slots.length - 1
    let slot = hashOf(row) & mask
    for (; slots[slot] !== 0; slot = (slot + 1) & mask) {
      if (this.#covers((slots[slot] as number) - 1, row, used)) return
    }
    this.#rows.set(row, this.size * this.#width)
    this.#used.set(used, this.size * this.#bounds)
    this.#parents[this.size] = parent
    slots[slot] = ++this.size
    if (this.size === this.#parents.length) this.#grow()
  }

  #covers(state: number, row: Int32Array, used: Uint8Array): boolean {
    for (let i = 0, at = state * this.#width; i < row.length; i++, at++) {
      if (this.#rows[at] !== row[i]) return false
    }
    for (let i = 0, at = state * this.#bounds; i < used.length; i++, at++) {
      if ((this.#used[at] as number) > (used[i] as number)) return false
    }
    return true
  }

  #grow(): void {
    this.#rows = copied(this.#rows, new Int32Array(2 * this.#rows.length))
    this.#used = copied(this.#used, new Uint8Array(2 * this.#used.length))
    this.#parents = copied(this.#parents, new Int32Array(2 * this.size))
    const slots = new Int32Array(4 * this.size)
    const mask = slots.length - 1
    for (let state = 0; state < this.size; state++) {
      let slot = hashOf(this.row(state)) & mask
      while (slots[slot] !== 0) slot = (slot + 1) & mask
      slots[slot] = state + 1
    }
    this.#slots = slots
  }
}

function copied<Numbers extends Int32Array | Uint8Array>(from: Numbers, to: Numbers): Numbers {
  to.set(from)
  return to
}

function hashOf(row: Int32Array): number {
  let hash = 0
  for (const number of row) {
    hash = Math.imul(hash ^ number, 0x9e3779b1)
    hash ^= hash >>> 15
  }
  return hash
}
