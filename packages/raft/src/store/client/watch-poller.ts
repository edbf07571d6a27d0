import type { Milliseconds, Port, Signal } from '@lockstep/process'
import { Backoff, inTurn } from '@lockstep/process/replication'
import type { Revision } from '../key-value.ts'
import type { KeyRange } from '../range.ts'
import type { WatchEvent, WatchFilter } from '../watch-event.ts'
import type { Watch, WatchResult } from '../messages.ts'
import { watchResultIn, validateWatch } from '../validate.ts'
import type { KnownNodes } from '../../core/client/known-nodes.ts'
import type { StopConditions } from '../../core/client/stop-conditions.ts'

/** Options of a watch. */
export interface WatchOptions extends WatchFilter {
  /** The first revision whose events are wanted; if not given, the next one. */
  readonly fromRevision?: Revision
  /** Also reports progress while nothing happens to the keys. */
  readonly progress?: boolean
  readonly signal?: Signal
}

/** A watch response. The events come in whole revisions, in order, each once. */
export type WatchAnswer =
  /** `revision`: all events up to here were delivered. */
  | {
      readonly type: 'events'
      readonly revision: Revision
      readonly events: readonly WatchEvent[]
    }
  /** All events up to here were delivered. */
  | { readonly type: 'progress'; readonly revision: Revision }
  /** The next events were compacted, and the watch ends. Read the keys, and watch on from there. */
  | { readonly type: 'compacted'; readonly compacted: Revision }
  /** No node can serve the request, and the watch ends. `text` says why. */
  | { readonly type: 'refused'; readonly text: string }

/** The nodes that a watcher polls, and its timeouts. */
export interface PollOptions {
  readonly nodes: KnownNodes
  readonly stopConditions?: StopConditions
  /** The ID of the watched cluster, if known. */
  readonly founding?: number | undefined
  /** How long a node may hold a long poll without events. */
  readonly waitMs: Milliseconds
  /** How long a response may take beyond that. */
  readonly attemptTimeoutMs: Milliseconds
  readonly backoffMs: Milliseconds
}

/** Long-polls for the events of some keys, failing over between nodes. */
export class WatchPoller {
  readonly #port: Port
  readonly #pollOptions: PollOptions
  readonly #range: KeyRange
  readonly #moreRanges: readonly KeyRange[]
  readonly #filter: WatchFilter
  readonly #backoff: Backoff
  #target: number
  #next: Revision
  /** The events of the revision `next` that have arrived, if it comes in parts. */
  #partialRevision: WatchEvent[] = []
  /** How many changes of that revision were seen. */
  #skip = 0

  /** Begins at a revision. `more` are further ranges that are watched too. */
  constructor(
    port: Port,
    pollOptions: PollOptions,
    range: KeyRange,
    filter: WatchFilter,
    from: Revision,
    more: readonly KeyRange[] = [],
  ) {
    const { noPut = false, noDelete = false, prevKv = false } = filter
    this.#port = port
    this.#pollOptions = pollOptions
    this.#range = range
    this.#moreRanges = more
    this.#filter = { noPut, noDelete, prevKv }
    this.#backoff = new Backoff(port, pollOptions.backoffMs)
    this.#next = from
    this.#target = Math.floor(port.random('watched node') * pollOptions.nodes.members.length)
  }

  /** The first revision that was not seen. */
  get next(): Revision {
    return this.#next
  }

  /**
   * Polls one node until it has delivered whole revisions. Returns `undefined` if it fails; the next call
   * tries another node.
   */
  async ask(): Promise<WatchAnswer | undefined> {
    const { waitMs, founding: clusterId, nodes, stopConditions } = this.#pollOptions
    for (;;) {
      if (clusterId !== undefined && clusterId !== nodes.founding)
        return { type: 'refused', text: otherCluster }
      const stopReason = stopConditions?.to(undefined)
      if (stopReason?.code === 'refused') return { type: 'refused', text: stopReason.text }
      const request = {
        type: 'Watch',
        range: this.#range,
        filter: this.#filter,
        fromRevision: this.#next,
        waitMs,
        ...(clusterId === undefined ? {} : { founding: clusterId }),
        ...(this.#skip === 0 ? {} : { skip: this.#skip }),
        ...(this.#moreRanges.length === 0 ? {} : { more: this.#moreRanges }),
      } as const
      const problem = validateWatch(request)
      const result = problem === undefined ? await this.#call(request) : malformed(problem)
      if (result?.type === 'malformed') return { type: 'refused', text: result.text }
      if (result?.type === 'watch-compacted') {
        return { type: 'compacted', compacted: result.compacted }
      }
      if (result?.type !== 'watched' || !this.#isProgress(result)) {
        this.#target++
        await this.#backoff.after(result?.type)
        return undefined
      }
      const response = this.#take(result)
      if (response !== undefined) return response
    }
  }

  async #call(request: Omit<Watch, 'id'>): Promise<WatchResult | undefined> {
    const { nodes, waitMs, attemptTimeoutMs } = this.#pollOptions
    const node = inTurn(nodes.members, this.#target)
    const reply = await this.#port.call(node, request, waitMs + attemptTimeoutMs)
    const result = reply === undefined ? undefined : watchResultIn(reply)
    // The node may have been removed, so refresh the members.
    if (reply === undefined || result?.type === 'other-cluster') nodes.silent()
    return result
  }

  /** Whether a response is usable. A node that lags behind does not have the rest of a revision yet. */
  #isProgress({ next, skip = 0 }: WatchResult & { type: 'watched' }): boolean {
    if (next !== this.#next) return next > this.#next
    return this.#skip === 0 || skip > this.#skip
  }

  /** Collects events. Returns `undefined` while a revision is not complete. */
  #take({ events, next, skip = 0 }: WatchResult & { type: 'watched' }): WatchAnswer | undefined {
    const all = [...this.#partialRevision, ...events]
    this.#next = next
    this.#skip = skip
    this.#partialRevision = skip === 0 ? [] : all
    if (skip > 0) return undefined
    const revision = next - 1
    return all.length === 0
      ? { type: 'progress', revision }
      : { type: 'events', revision, events: all }
  }
}

const otherCluster =
  'the nodes belong to another cluster now: read the keys again, and watch from there'

function malformed(text: string): WatchResult {
  return { type: 'malformed', text }
}
