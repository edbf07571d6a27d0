import type { Milliseconds } from '@lockstep/process'
import type { Revision } from './key-value.ts'
import type { KeyRange } from './range.ts'
import type { WatchEvent, WatchFilter } from './watch-event.ts'

/** A client asks any node for the events of some keys from a revision on. */
export interface Watch {
  readonly type: 'Watch'
  readonly id: number
  readonly range: KeyRange
  /** Further ranges, for watchers that share the question. */
  readonly more?: readonly KeyRange[]
  readonly filter: WatchFilter
  readonly fromRevision: Revision
  /** The cluster that the client watches, if a leader has named it. */
  readonly founding?: number
  /** How many changes of that first revision the client has seen; none if not given. */
  readonly skip?: number
  /** How long to wait for events where there are none. */
  readonly waitMs: Milliseconds
}

/** How a watcher's question ended. */
export type WatchResult =
  /**
   * The events of whole revisions, all of those below `next`. If one revision alone is too large for
   * an answer, it comes in parts. Then `skip` says how many changes of the revision `next` the
   * client has seen.
   */
  | {
      readonly type: 'watched'
      readonly events: readonly WatchEvent[]
      readonly next: Revision
      readonly skip?: number
    }
  /** The events that were asked for are gone. */
  | { readonly type: 'watch-compacted'; readonly compacted: Revision }
  /** Nothing was done: this node does not belong to the cluster that is watched. */
  | { readonly type: 'other-cluster' }
  /** The wait is over, and this node knows no leader. It may be cut off or removed, so others may have events. */
  | { readonly type: 'no-leader' }
  /** Nothing was done: too many questions wait. */
  | { readonly type: 'overloaded' }
  /** Nothing was done: the question holds something wrong or unknown. `text` says what. */
  | { readonly type: 'malformed'; readonly text: string }

/** The answer to `Watch`. */
export interface WatchReply {
  readonly type: 'ClientReply'
  readonly re: number
  readonly result: WatchResult
}
