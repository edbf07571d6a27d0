import type { RecoveredState } from '@lockstep/process'

type Write =
  | { readonly kind: 'append'; readonly entry: unknown }
  | { readonly kind: 'save'; readonly snapshot: unknown; readonly keepFrom: number }

/** A snapshot that is written in the background. */
interface Compaction {
  readonly snapshot: unknown
  readonly keepFrom: number
  /** How many syncs must begin and finish until it is durable. */
  syncs: number
}

/**
 * A simulated node's disk. Writes are totally ordered. A sync makes all writes before its start durable, and
 * a crash keeps a prefix of the unsynced ones. A compaction snapshot becomes durable a few syncs later, and
 * is lost in an earlier crash.
 */
export class SimDisk {
  #snapshot: unknown
  #first = 0
  #entries: unknown[] = []
  #pending: Write[] = []
  #syncingWrites = 0
  #durableWrites = 0
  #next = 0
  #compaction: Compaction | undefined
  /** The compaction that the in-flight sync counts towards. */
  #syncingCompaction: Compaction | undefined

  /** Counts all writes ever made. */
  get writes(): number {
    return this.#durableWrites + this.#pending.length
  }

  get durableWrites(): number {
    return this.#durableWrites
  }

  get unsynced(): number {
    return this.#pending.length
  }

  get syncing(): boolean {
    return this.#syncingWrites > 0
  }

  /** The last durable position, or one below the first when the log is empty. */
  get durablePosition(): number {
    return this.#first + this.#entries.length - 1
  }

  append(entry: unknown): number {
    this.#pending.push({ kind: 'append', entry })
    return this.#next++
  }

  save(snapshot: unknown, keepFrom: number): void {
    this.#compaction = undefined
    this.#pending.push({ kind: 'save', snapshot, keepFrom })
  }

  /** Saves a snapshot in the background. It is durable once `syncs` new syncs have completed. */
  compact(snapshot: unknown, keepFrom: number, syncs: number): void {
    this.#compaction = { snapshot, keepFrom, syncs }
  }

  beginSync(): void {
    this.#syncingWrites = this.#pending.length
    this.#syncingCompaction = this.#compaction
  }

  finishSync(): void {
    this.#makeDurable(this.#syncingWrites)
    this.#syncingWrites = 0
    const compaction = this.#syncingCompaction
    this.#syncingCompaction = undefined
    if (compaction === undefined || compaction !== this.#compaction || --compaction.syncs > 0)
      return
    this.#compaction = undefined
    this.#replace(compaction.snapshot, compaction.keepFrom)
  }

  /** Discards the unsynced writes except the first `kept`. */
  crash(kept: number): void {
    this.#makeDurable(kept)
    this.#pending = []
    this.#syncingWrites = 0
    this.#compaction = undefined
    this.#next = this.#first + this.#entries.length
  }

  /** Replaces the disk's contents. */
  load({ snapshot, first, entries }: RecoveredState<unknown, unknown>): void {
    this.#snapshot = snapshot
    this.#first = first
    this.#entries = [...entries]
    this.#pending = []
    this.#syncingWrites = 0
    this.#compaction = undefined
    this.#durableWrites = 0
    this.#next = first + entries.length
  }

  saved(): RecoveredState<unknown, unknown> {
    return { snapshot: this.#snapshot, first: this.#first, entries: this.#entries.slice() }
  }

  #makeDurable(count: number): void {
    const pending = this.#pending
    for (let i = 0; i < count; i++) {
      const write = pending[i] as Write
      if (write.kind === 'append') this.#entries.push(write.entry)
      else this.#replace(write.snapshot, write.keepFrom)
    }
    if (count === pending.length) this.#pending = []
    else pending.splice(0, count)
    this.#durableWrites += count
  }

  #replace(snapshot: unknown, keepFrom: number): void {
    this.#snapshot = snapshot
    const dropped = Math.min(Math.max(0, keepFrom - this.#first), this.#entries.length)
    if (dropped > 0) this.#entries = this.#entries.slice(dropped)
    this.#first += dropped
  }
}
