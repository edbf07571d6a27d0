import { assert } from '@lockstep/process'
import type { Groups } from '@lockstep/process/replication'
import type { Entry } from './command.ts'
import type { Configuration } from './configuration.ts'
import { Configurations, type IndexedConfiguration } from './configurations.ts'
import { bytesOf } from './entry-bytes.ts'
import { type Format, plainFormat } from './format.ts'
import { paper, type Rules } from './rules.ts'
import { asIndex, type LogIndex, noIndex, noTerm, type Term } from './term.ts'

/** The maximum sample size for estimating the log's size. */
const sampleMax = 100

/**
 * The replicated log in memory: the entries after its base, each with its position on disk.
 *
 * The base is the last compacted entry (§7). A snapshot covers it, and the log knows only its index and term.
 * Both are 0 before any compaction.
 *
 * Invariants: terms never decrease from one entry to the next, positions always increase, and
 * `0 <= base <= durable <= last`. Positions are truncated together with their entries. So a late sync of a
 * truncated entry cannot count for the entry that replaced it.
 *
 * Only a leader needs the sizes of entries, for its messages. So sizes are computed lazily, and cached.
 */
export class Log {
  /** `entries[i]` has the index `base + 1 + i`. */
  #entries: Entry[] = []
  #positions: number[] = []
  /** The size of each entry in bytes; 0 until it is measured. */
  #sizes: number[] = []
  #base: LogIndex = noIndex
  #baseTerm: Term = noTerm
  #durable: LogIndex = noIndex
  readonly #configurations: Configurations
  readonly #format: Format

  /** Begins empty, with the members of a fresh cluster. */
  constructor(
    initial?: Configuration,
    format: Format = plainFormat,
    rules: Pick<Rules, 'mustAgree'> = paper,
  ) {
    this.#configurations = new Configurations(initial, rules)
    this.#format = format
  }

  get base(): LogIndex {
    return this.#base
  }

  get baseTerm(): Term {
    return this.#baseTerm
  }

  get last(): LogIndex {
    return asIndex(this.#base + this.#entries.length)
  }

  get lastTerm(): Term {
    const { length } = this.#entries
    return length === 0 ? this.#baseTerm : (this.#entries[length - 1] as Entry).term
  }

  /** The highest index up to which every entry is on disk. */
  get durable(): LogIndex {
    return this.#durable
  }

  /** The configuration in use: the newest one, committed or not. */
  get configuration(): Configuration {
    return this.#configurations.newest.configuration
  }

  /** The index of the configuration in use. */
  get configurationIndex(): LogIndex {
    return this.#configurations.newest.index
  }

  /** The configuration before the one in use, if the log still knows it. */
  get configurationBefore(): Configuration | undefined {
    return this.#configurations.previous?.configuration
  }

  /** The voters of the configuration in use, in groups whose majorities must all agree. */
  get groups(): Groups {
    return this.#configurations.groups
  }

  /** The configuration that was in use at an index of the log, or at its base. */
  configurationAt(index: LogIndex): Configuration {
    return this.#configurations.at(index).configuration
  }

  /** The configurations after an index, each with the one before it. */
  configurationsAfter(
    index: LogIndex,
  ): readonly (readonly [before: Configuration, indexed: IndexedConfiguration])[] {
    return this.#configurations.after(index)
  }

  /** The entry at an index; `undefined` outside of the log. */
  at(index: LogIndex): Entry | undefined {
    return this.#entries[index - this.#base - 1]
  }

  /** The term of the entry at an index, also at the base; `undefined` outside of the log. */
  termAt(index: LogIndex): Term | undefined {
    return index === this.#base ? this.#baseTerm : this.at(index)?.term
  }

  /** The term of an entry that must be in the log, or be its base. */
  termOf(index: LogIndex): Term {
    const term = this.termAt(index)
    assert(term !== undefined, 'the log has the entry whose term is needed')
    return term
  }

  /** The approximate size of the entries in `(after, upTo]`, in linear time; `base <= after <= upTo <= last`. */
  bytesBetween(after: LogIndex, upTo: LogIndex): number {
    let bytes = 0
    for (let at = after - this.#base; at < upTo - this.#base; at++) bytes += this.#sizeAt(at)
    return bytes
  }

  /** The lowest `index >= after` such that the entries in `(index, upTo]` fit into `bytesMax`. */
  reachBack(after: LogIndex, upTo: LogIndex, bytesMax: number): LogIndex {
    let index: number = upTo
    for (let bytes = 0; index > after; index--) {
      bytes += this.#sizeAt(index - this.#base - 1)
      if (bytes > bytesMax) break
    }
    return asIndex(index)
  }

  /** The approximate size of all entries. A long log is sampled, so that inspecting a node stays cheap. */
  get bytes(): number {
    const { length } = this.#entries
    const step = Math.ceil(length / sampleMax)
    let measured = 0
    let bytes = 0
    for (let at = 0; at < length; at += step) {
      bytes += this.#sizeAt(at)
      measured++
    }
    return measured === 0 ? 0 : Math.round((bytes / measured) * length)
  }

  /** The position of an entry on disk; `undefined` outside of the log. */
  positionAt(index: LogIndex): number | undefined {
    return this.#positions[index - this.#base - 1]
  }

  /** Adds the entry that follows the last one. `bytes` is its size, if the caller knows it. */
  append(entry: Entry, position: number, bytes: number = 0): void {
    const { index, command } = entry
    assert(index === this.last + 1, 'an entry is appended behind the last one')
    assert(entry.term >= this.lastTerm, 'terms never fall in the log')
    this.#entries.push(entry)
    this.#positions.push(position)
    this.#sizes.push(bytes)
    if (command.type === 'configure') {
      this.#configurations.add({ index, configuration: command.configuration })
    }
  }

  /** Removes every entry after `last`; `base <= last`. */
  cutAfter(last: LogIndex): void {
    assert(this.#base <= last && last <= this.last, 'the log is cut behind its base')
    this.#entries.length = last - this.#base
    this.#positions.length = last - this.#base
    this.#sizes.length = last - this.#base
    if (this.#durable > last) this.#durable = last
    this.#configurations.cutAfter(last)
  }

  /** Removes every entry up to `base`, which a snapshot covers; `base <= last`. */
  compact(base: LogIndex): void {
    if (base <= this.#base) return
    this.#baseTerm = this.termOf(base)
    this.#entries = this.#entries.slice(base - this.#base)
    this.#positions = this.#positions.slice(base - this.#base)
    this.#sizes = this.#sizes.slice(base - this.#base)
    this.#base = base
    if (this.#durable < base) this.#durable = base
    this.#configurations.compact(base)
  }

  /** Empties the log and sets its base and configuration from a snapshot. */
  reset(base: LogIndex, baseTerm: Term, indexed: IndexedConfiguration): void {
    this.#entries = []
    this.#positions = []
    this.#sizes = []
    this.#base = base
    this.#baseTerm = baseTerm
    this.#durable = base
    this.#configurations.reset(indexed)
  }

  /** Everything that was written up to `position` is on disk. */
  synced(position: number): void {
    let durable = this.#durable - this.#base
    while (durable < this.#positions.length && (this.#positions[durable] as number) <= position) {
      durable++
    }
    this.#durable = asIndex(this.#base + durable)
  }

  /** The entries from an index on, within both limits, but at least one; `base < from`. */
  slice(from: LogIndex, entriesMax: number, bytesMax: number): readonly Entry[] {
    const begin = from - this.#base - 1
    assert(begin >= 0, 'entries are read behind the base of the log')
    const most = Math.min(begin + entriesMax, this.#entries.length)
    let end = begin
    for (let bytes = 0; end < most; end++) {
      bytes += this.#sizeAt(end)
      if (bytes > bytesMax && end > begin) break
    }
    return this.#entries.slice(begin, end)
  }

  /** The entries after an index, up to another one; `base <= after <= upTo <= last`. */
  between(after: LogIndex, upTo: LogIndex): readonly Entry[] {
    return this.#entries.slice(after - this.#base, upTo - this.#base)
  }

  /** The last entries, at most this many. */
  newest(entriesMax: number): readonly Entry[] {
    return this.#entries.slice(-entriesMax)
  }

  /**
   * The last index at or before `upTo` whose entry has no later term than `term` (end of §5.3).
   *
   * A log that has `term` at `upTo` can match this one only up to the returned index, since terms never
   * decrease. The entries before the base are unknown, so all of them count as possible.
   *
   * ```
   * index     1 2 3 4 5
   * this log  1 1 3 3 4
   * lastAtMost(term 2, upTo 5)  is 2: the entries 3 to 5 have later terms
   * ```
   */
  lastAtMost(term: Term, upTo: LogIndex): LogIndex {
    if (upTo < this.#base) return upTo
    let low = 0
    let high = Math.min(upTo - this.#base, this.#entries.length)
    while (low < high) {
      const middle = Math.ceil((low + high) / 2)
      if ((this.#entries[middle - 1] as Entry).term <= term) low = middle
      else high = middle - 1
    }
    if (low === 0 && this.#baseTerm > term) return asIndex(this.#base - 1)
    return asIndex(this.#base + low)
  }

  #sizeAt(at: number): number {
    const known = this.#sizes[at] as number
    if (known > 0) return known
    const bytes = bytesOf((this.#entries[at] as Entry).command, this.#format)
    this.#sizes[at] = bytes
    return bytes
  }
}
