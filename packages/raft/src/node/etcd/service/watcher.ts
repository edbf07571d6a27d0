import { textBytes } from '@lockstep/process/validation'
import type { Revision } from '../../../store/key-value.ts'
import { everyKey, type KeyRange } from '../../../store/range.ts'
import { kvMemoryBytes } from '../../../store/size.ts'
import type { Store } from '../../../store/store.ts'
import { eventOf, type WatchEvent, type WatchFilter } from '../../../store/watch-event.ts'
import type { WatchCreateRequest } from '../wire/requests.ts'
import type { ChangedKeys } from '../../../store/changed-keys.ts'
import { countOf, keyRangeOf } from './operations.ts'
import type { IndexedWatcher } from './watcher-index.ts'

/** A response ends after the revision in which it reaches this many bytes, or has scanned this many changes. */
const batchBytes = 256 * 1024
const batchChanges = 10_000

/** The next events of a watcher, in whole revisions. */
export interface Batch {
  readonly events: readonly WatchEvent[]
  /** All events up to this revision are among them. */
  readonly revision: Revision
}

/** The approximate size of an event in a response. */
export function eventBytes(event: WatchEvent): number {
  const own = event.type === 'put' ? kvMemoryBytes(event.kv) : textBytes(event.key)
  return own + kvMemoryBytes(event.prevKv ?? null)
}

/**
 * One watch of a stream. It has no buffer, only its position in the history of the store. So a client that
 * stops reading costs nothing, and loses its watch only if that position is compacted.
 */
export class Watcher implements IndexedWatcher {
  /** In decimal digits, because a client may choose any 64 bits. */
  readonly id: string
  readonly range: KeyRange
  /** The first revision to deliver. */
  readonly start: Revision
  readonly takesFragments: boolean
  readonly wantsProgress: boolean
  /** Whether it got no events since the last periodic notification. */
  isQuiet = true
  /** The first revision that may have events which were not sent; `undefined` if all are sent. */
  next: Revision | undefined
  readonly #filter: WatchFilter
  readonly #onBehind: (watcher: Watcher) => void

  /** `revision` is the newest one of the store. */
  constructor(
    id: string,
    request: WatchCreateRequest,
    revision: Revision,
    onBehind: (watcher: Watcher) => void,
  ) {
    const range = keyRangeOf(request)
    const { filters, start_revision: start } = request
    this.id = id
    this.range = range.key === '' ? { ...range, key: everyKey.key } : range
    this.start = start.toNumber() < 0 ? -1 : countOf(start) || revision + 1
    this.takesFragments = request.fragment
    this.wantsProgress = request.progress_notify
    this.#filter = {
      noPut: filters.includes(0),
      noDelete: filters.includes(1),
      prevKv: request.prev_kv,
    }
    this.#onBehind = onBehind
  }

  wake(from: Revision): void {
    if (this.next !== undefined) return
    this.next = Math.max(from, this.start)
    this.#onBehind(this)
  }

  /** Reads the next events from the history; `undefined` if they were compacted. */
  take({ history, revision: newest, compacted }: Store, changed: ChangedKeys): Batch | undefined {
    const { next = newest + 1 } = this
    if (next < compacted) return undefined
    const { from, end } = changed.toScan([this.range], next)
    const events: WatchEvent[] = []
    let [bytes, scanned, revision] = [0, 0, from - 1]
    for (const [change] of history.near(from, [this.range])) {
      const isOver = bytes >= batchBytes || scanned >= batchChanges || change.revision >= end
      if (change.revision > revision && isOver) {
        this.next = change.revision
        return { events, revision }
      }
      revision = change.revision
      scanned++
      const event = eventOf(change, this.range, this.#filter)
      if (event === undefined) continue
      events.push(event)
      bytes += eventBytes(event)
    }
    this.next = undefined
    return { events, revision: newest }
  }
}
