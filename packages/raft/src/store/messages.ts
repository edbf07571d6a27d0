import type { Milliseconds } from '@lockstep/process'
import type { Revision } from './key-value.ts'
import type { KeyRange } from './range.ts'
import type { WatchEvent, WatchFilter } from './watch-event.ts'

/** A long poll to any node for the events of some keys, starting at a revision. */
export interface Watch {
  readonly type: 'Watch'
  readonly id: number
  readonly range: KeyRange
  /** Further ranges, for watchers that share the request. */
  readonly more?: readonly KeyRange[]
  readonly filter: WatchFilter
  readonly fromRevision: Revision
  /** The ID of the watched cluster, if known. */
  readonly founding?: number
  /** How many changes of that first revision the client has seen; none if not given. */
  readonly skip?: number
  /** How long to wait for events where there are none. */
  readonly waitMs: Milliseconds
}

/** The result of a watch request. */
export type WatchResult =
  /**
   * The events of whole revisions, all of those below `next`. If one revision alone is too large for a
   * response, it comes in parts. Then `skip` says how many changes of the revision `next` the client has
   * seen.
   */
  | {
      readonly type: 'watched'
      readonly events: readonly WatchEvent[]
      readonly next: Revision
      readonly skip?: number
    }
  /** The requested events were compacted. */
  | { readonly type: 'watch-compacted'; readonly compacted: Revision }
  /** Nothing was done: this node does not belong to the cluster that is watched. */
  | { readonly type: 'other-cluster' }
  /** The wait is over, and this node knows no leader. It may be cut off or removed, so others may have events. */
  | { readonly type: 'no-leader' }
  /** Nothing was done: too many watch requests are pending. */
  | { readonly type: 'overloaded' }
  /** Nothing was done: the request is invalid, as `text` explains. */
  | { readonly type: 'malformed'; readonly text: string }

/** The response to `Watch`. */
export interface WatchReply {
  readonly type: 'ClientReply'
  readonly re: number
  readonly result: WatchResult
}
