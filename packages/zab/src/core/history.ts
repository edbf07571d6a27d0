import { assert } from '@lockstep/process'
import { sizeOf } from './size.ts'
import type { Txn } from './txn.ts'
import { compareZxids, follows, isSameZxid, noZxid, type Zxid } from './zxid.ts'

/** The approximate overhead of a transaction, in bytes. */
const headBytes = 32

/** A position in a history. `index` counts the transactions up to it, from the first one ever. */
export interface Position {
  readonly index: number
  readonly zxid: Zxid
}

/** The position before the first transaction. */
export const start: Position = { index: 0, zxid: noZxid }

/**
 * The transactions that a server has accepted, in their order. The paper calls them the history.
 *
 * The transactions up to the base are trimmed, because the state reflects them. Equal zxids have equal
 * transactions before them: one leader made both, and it has one history.
 */
export class History {
  #base: Position = start
  /** `txns[i]` has the index `base.index + 1 + i`. */
  #txns: Txn[] = []
  /** `ends[i]` says how many bytes the transactions up to `txns[i]` take, counted from the first one ever. */
  #ends: number[] = []
  #baseEnd = 0

  get base(): Position {
    return this.#base
  }

  /** The position of the last transaction. */
  get last(): Position {
    return this.place(this.#base.index + this.#txns.length)
  }

  /** The position with this index; `base.index <= index <= last.index`. */
  place(index: number): Position {
    if (index === this.#base.index) return this.#base
    const txn = this.#txns[index - this.#base.index - 1]
    assert(txn !== undefined, 'the history has the transaction whose position is needed')
    return { index, zxid: txn.zxid }
  }

  /** The last position whose zxid is not after `zxid`; `undefined` if it is before the base. */
  placeUpTo(zxid: Zxid): Position | undefined {
    if (compareZxids(zxid, this.#base.zxid) < 0) return undefined
    // The counters of an epoch have no gaps, so a position in the last epoch needs no search.
    const { last } = this
    if (zxid.epoch === last.zxid.epoch)
      return this.place(last.index - Math.max(0, last.zxid.counter - zxid.counter))
    let low = 0
    let high = this.#txns.length
    while (low < high) {
      const middle = Math.ceil((low + high) / 2)
      if (compareZxids((this.#txns[middle - 1] as Txn).zxid, zxid) <= 0) low = middle
      else high = middle - 1
    }
    return this.place(this.#base.index + low)
  }

  /** The position of a transaction, or of the base; `undefined` if the history does not have it. */
  placeOf(zxid: Zxid): Position | undefined {
    const position = this.placeUpTo(zxid)
    return position !== undefined && isSameZxid(position.zxid, zxid) ? position : undefined
  }

  /** The transactions after an index, at most `max` of them; `base.index <= after`. */
  after(after: number, max: number = Number.POSITIVE_INFINITY): readonly Txn[] {
    const from = after - this.#base.index
    assert(from >= 0, 'transactions are read behind the base')
    return this.#txns.slice(from, from + max)
  }

  /** The approximate size of the transactions after an index; `base.index <= after`. */
  bytesAfter(after: number): number {
    return (this.#ends.at(-1) ?? this.#baseEnd) - this.#endOf(after)
  }

  /** The approximate size of the transactions in `(after, upTo]`. */
  bytesBetween(after: number, upTo: number): number {
    return this.#endOf(upTo) - this.#endOf(after)
  }

  /** How many of the last transactions up to an index fit into `bytesMax`. */
  countBack(upTo: number, bytesMax: number): number {
    let after = upTo
    while (after > this.#base.index && this.bytesBetween(after - 1, upTo) <= bytesMax) after--
    return upTo - after
  }

  append(txn: Txn): void {
    assert(follows(txn.zxid, this.last.zxid), 'a transaction follows the one before it')
    const before = this.#ends.at(-1) ?? this.#baseEnd
    this.#txns.push(txn)
    this.#ends.push(before + headBytes + sizeOf(txn.op))
  }

  /** Removes the transactions after an index; `base.index <= index`. */
  cutAfter(index: number): void {
    assert(index >= this.#base.index, 'a history is cut behind its base')
    this.#txns.length = Math.min(this.#txns.length, index - this.#base.index)
    this.#ends.length = this.#txns.length
  }

  /** Trims the applied transactions up to an index. */
  forgetUpTo(index: number): void {
    if (index <= this.#base.index) return
    const base = this.place(index)
    this.#baseEnd = this.#endOf(index)
    this.#txns = this.#txns.slice(index - this.#base.index)
    this.#ends = this.#ends.slice(index - this.#base.index)
    this.#base = base
  }

  /** Empties the history, and sets its base. */
  reset(base: Position): void {
    this.#base = base
    this.#txns = []
    this.#ends = []
    this.#baseEnd = 0
  }

  #endOf(index: number): number {
    return this.#ends[index - this.#base.index - 1] ?? this.#baseEnd
  }
}
