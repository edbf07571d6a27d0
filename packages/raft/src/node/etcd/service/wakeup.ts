import type { Revision } from '../../../store/key-value.ts'
import type { KeyRange } from '../../../store/range.ts'
import type { IndexedWatcher, WatcherIndex } from './watcher-index.ts'

/** Lets a call sleep until some keys change, its client has read, or it has ended. */
export class Wakeup {
  readonly #index: WatcherIndex
  #watchers: readonly IndexedWatcher[] = []
  #changedFrom: Revision | undefined
  #isDue = false
  #resolve: (() => void) | undefined

  constructor(index: WatcherIndex) {
    this.#index = index
  }

  /** Watches these ranges instead of the earlier ones. */
  watch(ranges: readonly KeyRange[]): void {
    for (const watcher of this.#watchers) this.#index.delete(watcher)
    const wake = (from: Revision): void => {
      this.#changedFrom ??= from
      this.wake()
    }
    this.#watchers = ranges.map((range) => ({ range, wake }))
    for (const watcher of this.#watchers) this.#index.add(watcher)
  }

  /** The first revision that may have changed a watched key since the last call. */
  takeChangedFrom(): Revision | undefined {
    const from = this.#changedFrom
    this.#changedFrom = undefined
    return from
  }

  wake(): void {
    this.#isDue = true
    this.#resolve?.()
  }

  /** Resolves at once if there was a `wake` since the last wait. */
  async wait(): Promise<void> {
    if (!this.#isDue) await new Promise<void>((resolve) => (this.#resolve = resolve))
    this.#isDue = false
  }
}
