import { keyOf, type Revision } from '../../../store/key-value.ts'
import type { KeyRange } from '../../../store/range.ts'
import type { Store } from '../../../store/store.ts'
import { hasAny } from './watchers.ts'

/** How many revisions a span has. */
const width = 256
/** A span with more changes is not indexed, because that would be too long a step. */
const changesMax = 20_000
/** The most spans that one call skips. */
const skippedMax = 1000

/**
 * The keys that changed in each span of the history. A watcher that resumes far back skips the spans
 * without its keys. All watchers share this index, so together they scan the history about once.
 */
export class ChangedKeys {
  readonly #store: Store
  /** The sorted keys by the number of their span; `null` if there are too many. */
  readonly #spans = new Map<number, readonly string[] | null>()

  constructor(store: Store) {
    this.#store = store
  }

  /** The first revision of the span after the one with this revision. */
  static spanAfter(revision: Revision): Revision {
    return width * (Math.floor(revision / width) + 1)
  }

  /**
   * Skips revisions from `from` on in which no key of a range changed, and returns the next one. Indexes
   * at most one span.
   */
  skip(range: KeyRange, from: Revision): Revision {
    let next = from
    for (let left = skippedMax; left > 0; left--) {
      const end = ChangedKeys.spanAfter(next)
      // A watcher that is only a little behind is faster without the index.
      if (end + width > this.#store.revision) break
      const span = end / width - 1
      const known = this.#spans.get(span)
      const keys = known === undefined ? this.#index(span) : known
      if (keys === null || hasAny(range, keys)) break
      next = end
      if (known === undefined) break
    }
    return next
  }

  /** Frees the index. */
  clear(): void {
    this.#spans.clear()
  }

  #index(span: number): readonly string[] | null {
    const keys = new Set<string>()
    let count = 0
    for (const change of this.#store.history.since(span * width)) {
      if (change.revision >= (span + 1) * width || ++count > changesMax) break
      keys.add(keyOf(change))
    }
    const sorted = count > changesMax ? null : [...keys].sort()
    this.#spans.set(span, sorted)
    return sorted
  }
}
