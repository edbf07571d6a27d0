import { assert, type NodeId } from '@lockstep/process'
import { isWithinHardLimits, type Load } from './admission.ts'
import type { ZabConfig } from './config.ts'
import { sizeOf } from './size.ts'
import type { Origin } from './txn.ts'

/** An operation that waits at the leader. */
interface Queued {
  readonly op: unknown
  readonly origin: Origin
  readonly bytes: number
}

type Limits = Pick<ZabConfig, 'waitingMax' | 'waitingBytesMax'>

/**
 * The FIFO queue of operations that a leader cannot propose yet.
 *
 * Each server may queue as much as its `Admission` allows. So only a server with higher limits than its
 * leader is rejected, and it cannot crowd out the others.
 */
export class Backlog {
  readonly #limits: Limits
  readonly #loads = new Map<NodeId, Load>()
  readonly #urgent = new Fifo<Queued>()
  readonly #ordinary = new Fifo<Queued>()

  constructor(limits: Limits) {
    this.#limits = limits
  }

  get size(): number {
    return this.#urgent.size + this.#ordinary.size
  }

  get hasUrgent(): boolean {
    return this.#urgent.size > 0
  }

  /** Returns false if the origin server has exhausted its quota. */
  add(op: unknown, origin: Origin, isUrgent: boolean): boolean {
    const load = this.#loadOf(origin)
    const bytes = sizeOf(op)
    if (!isWithinHardLimits(load, bytes, this.#limits)) return false
    load.count++
    load.bytes += bytes
    const lane = isUrgent ? this.#urgent : this.#ordinary
    lane.push({ op, origin, bytes })
    return true
  }

  /** Takes the oldest urgent operation, or else the oldest one; `size > 0`. */
  shift(): Queued {
    const oldest = this.#urgent.shift() ?? this.#ordinary.shift()
    assert(oldest !== undefined, 'an operation waits')
    const load = this.#loadOf(oldest.origin)
    load.count--
    load.bytes -= oldest.bytes
    assert(this.size > 0 || load.count + load.bytes === 0, 'an empty backlog has no load')
    return oldest
  }

  #loadOf({ server }: Origin): Load {
    const load = this.#loads.get(server) ?? { count: 0, bytes: 0 }
    this.#loads.set(server, load)
    return load
  }
}

/** A queue of two stacks, because `Array.shift` moves every element of a long array. */
class Fifo<Item> {
  /** The oldest item is the last one here. */
  #older: Item[] = []
  #newer: Item[] = []

  get size(): number {
    return this.#older.length + this.#newer.length
  }

  push(item: Item): void {
    this.#newer.push(item)
  }

  shift(): Item | undefined {
    if (this.#older.length === 0 && this.#newer.length > 0) {
      this.#older = this.#newer.toReversed()
      this.#newer = []
    }
    return this.#older.pop()
  }
}
