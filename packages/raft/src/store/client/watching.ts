import type { Milliseconds, Port, Signal } from '@lockstep/process'
import { Backoff, inTurn } from '@lockstep/process/replication'
import type { Revision } from '../key-value.ts'
import type { KeyRange } from '../range.ts'
import type { WatchEvent, WatchFilter } from '../watch-event.ts'
import type { Watch, WatchResult } from '../messages.ts'
import { watchedIn, wrongWithWatch } from '../validate.ts'
import type { KnownNodes } from '../../core/client/known-nodes.ts'
import type { Obstacles } from '../../core/client/obstacles.ts'

/** How keys are watched. */
export interface WatchOptions extends WatchFilter {
  /** The first revision whose events are wanted; if not given, the next one. */
  readonly fromRevision?: Revision
  /** Also reports progress while nothing happens to the keys. */
  readonly progress?: boolean
  readonly signal?: Signal
}

/** An answer to a watcher. The events come in whole revisions, in order, each once. */
export type WatchAnswer =
  /** `revision`: all events up to here were given. */
  | {
      readonly type: 'events'
      readonly revision: Revision
      readonly events: readonly WatchEvent[]
    }
  /** All events up to here were given. */
  | { readonly type: 'progress'; readonly revision: Revision }
  /** The next events were compacted, and the watch ends. Read the keys, and watch on from there. */
  | { readonly type: 'compacted'; readonly compacted: Revision }
  /** No node can answer the question, and the watch ends. `text` says why. */
  | { readonly type: 'refused'; readonly text: string }

/** The nodes that a watcher asks, and how patiently. */
export interface WatchPatience {
  readonly nodes: KnownNodes
  readonly obstacles?: Obstacles
  /** The cluster that is watched, if a leader has named it. */
  readonly founding?: number | undefined
  /** How long a node may hold a question without events. */
  readonly waitMs: Milliseconds
  /** How long an answer may take beyond that. */
  readonly attemptTimeoutMs: Milliseconds
  readonly backoffMs: Milliseconds
}

/** Asks the nodes of a cluster, one after another, for the events of some keys. */
export class Watching {
  readonly #port: Port
  readonly #patience: WatchPatience
  readonly #range: KeyRange
  readonly #more: readonly KeyRange[]
  readonly #filter: WatchFilter
  readonly #backoff: Backoff
  #target: number
  #next: Revision
  /** The events of the revision `next` that have arrived, if it comes in parts. */
  #part: WatchEvent[] = []
  /** How many changes of that revision were seen. */
  #skip = 0

  /** Begins at a revision. `more` are further ranges that are watched too. */
  constructor(
    port: Port,
    patience: WatchPatience,
    range: KeyRange,
    filter: WatchFilter,
    from: Revision,
    more: readonly KeyRange[] = [],
  ) {
    const { noPut = false, noDelete = false, prevKv = false } = filter
    this.#port = port
    this.#patience = patience
    this.#range = range
    this.#more = more
    this.#filter = { noPut, noDelete, prevKv }
    this.#backoff = new Backoff(port, patience.backoffMs)
    this.#next = from
    this.#target = Math.floor(port.random('watched node') * patience.nodes.members.length)
  }

  /** The first revision that was not seen. */
  get next(): Revision {
    return this.#next
  }

  /**
   * Asks one node, until it has given whole revisions. Returns `undefined` if the node has no
   * answer; the next call asks another node.
   */
  async ask(): Promise<WatchAnswer | undefined> {
    const { waitMs, founding, nodes, obstacles } = this.#patience
    for (;;) {
      if (founding !== undefined && founding !== nodes.founding)
        return { type: 'refused', text: otherCluster }
      const obstacle = obstacles?.to(undefined)
      if (obstacle?.code === 'refused') return { type: 'refused', text: obstacle.text }
      const question = {
        type: 'Watch',
        range: this.#range,
        filter: this.#filter,
        fromRevision: this.#next,
        waitMs,
        ...(founding === undefined ? {} : { founding }),
        ...(this.#skip === 0 ? {} : { skip: this.#skip }),
        ...(this.#more.length === 0 ? {} : { more: this.#more }),
      } as const
      const wrong = wrongWithWatch(question)
      const result = wrong === undefined ? await this.#call(question) : malformed(wrong)
      if (result?.type === 'malformed') return { type: 'refused', text: result.text }
      if (result?.type === 'watch-compacted') {
        return { type: 'compacted', compacted: result.compacted }
      }
      if (result?.type !== 'watched' || !this.#isProgress(result)) {
        this.#target++
        await this.#backoff.after(result?.type)
        return undefined
      }
      const answer = this.#take(result)
      if (answer !== undefined) return answer
    }
  }

  async #call(question: Omit<Watch, 'id'>): Promise<WatchResult | undefined> {
    const { nodes, waitMs, attemptTimeoutMs } = this.#patience
    const node = inTurn(nodes.members, this.#target)
    const reply = await this.#port.call(node, question, waitMs + attemptTimeoutMs)
    const result = reply === undefined ? undefined : watchedIn(reply)
    if (reply === undefined || result?.type === 'other-cluster') nodes.silent()
    return result
  }

  /** Whether an answer leads on. A node that lags behind does not have the rest of a revision yet. */
  #isProgress({ next, skip = 0 }: WatchResult & { type: 'watched' }): boolean {
    if (next !== this.#next) return next > this.#next
    return this.#skip === 0 || skip > this.#skip
  }

  /** Takes events. Returns `undefined` while a revision is not complete. */
  #take({ events, next, skip = 0 }: WatchResult & { type: 'watched' }): WatchAnswer | undefined {
    const all = [...this.#part, ...events]
    this.#next = next
    this.#skip = skip
    this.#part = skip === 0 ? [] : all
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
