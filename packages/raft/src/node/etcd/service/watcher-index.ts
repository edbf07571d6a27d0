import { type Change, keyOf, type Revision } from '../../../store/key-value.ts'
import { hasAny, type KeyRange } from '../../../store/range.ts'
import type { Store } from '../../../store/store.ts'

export interface IndexedWatcher {
  readonly range: KeyRange
  /** Its keys may have changed from this revision on. */
  wake(from: Revision): void
}

/** All watchers of a gateway, by their keys. A change costs little for those that it does not concern. */
export class WatcherIndex {
  readonly #store: Store
  readonly #keyWatchers = new Map<string, Set<IndexedWatcher>>()
  readonly #rangeWatchers = new Set<IndexedWatcher>()
  #size = 0
  #seen: Revision

  constructor(store: Store) {
    this.#store = store
    this.#seen = store.revision
  }

  /** Every watcher was woken for its changes up to this revision. */
  get seen(): Revision {
    return this.#seen
  }

  add(watcher: IndexedWatcher): void {
    const { key, end } = watcher.range
    if (end === undefined)
      this.#keyWatchers.set(key, (this.#keyWatchers.get(key) ?? new Set()).add(watcher))
    else this.#rangeWatchers.add(watcher)
    this.#size++
  }

  delete(watcher: IndexedWatcher): void {
    const { key, end } = watcher.range
    const watchers = end === undefined ? this.#keyWatchers.get(key) : this.#rangeWatchers
    if (watchers?.delete(watcher) === true) this.#size--
    if (end === undefined && watchers?.size === 0) this.#keyWatchers.delete(key)
  }

  /** Wakes the watchers whose keys have changed since the last call. Returns whether the store has changed. */
  poll(): boolean {
    const { revision, compacted, history } = this.#store
    const from = this.#seen + 1
    if (revision < from) return false
    this.#seen = revision
    if (this.#size === 0) return true
    if (from >= compacted) this.#wakeFor([...history.since(from)], from)
    else {
      // The node got a snapshot, whose history lacks some of the changes.
      for (const watchers of [this.#rangeWatchers, ...this.#keyWatchers.values()])
        for (const watcher of watchers) watcher.wake(from)
    }
    return true
  }

  #wakeFor(changes: readonly Change[], from: Revision): void {
    const keys = [...new Set(changes.map(keyOf))]
    for (const key of keys)
      for (const watcher of this.#keyWatchers.get(key) ?? []) watcher.wake(from)
    if (this.#rangeWatchers.size === 0) return
    keys.sort()
    for (const watcher of this.#rangeWatchers) if (hasAny(watcher.range, keys)) watcher.wake(from)
  }
}
