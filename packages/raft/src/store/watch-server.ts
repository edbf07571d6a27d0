import type { Context, Milliseconds, NodeId } from '@lockstep/process'
import { ChangedKeys } from './changed-keys.ts'
import type { StoreConfig } from './config.ts'
import type { Mark } from '../core/marks.ts'
import type { StoreMark } from './marks.ts'
import type { Watch, WatchReply, WatchResult } from './messages.ts'
import { type Change, keyOf, type Revision } from './key-value.ts'
import { isIn, type KeyRange } from './range.ts'
import { kvBytes } from './size.ts'
import type { Store } from './store.ts'
import { eventOf, type WatchEvent, type WatchFilter } from './watch-event.ts'
import { WatchQuota } from './watch-quota.ts'

/** A long poll that waits for events. */
interface LongPoll {
  readonly client: NodeId
  readonly watch: Watch
  /** The first revision that the watcher has not seen. */
  from: Revision
  readonly dueAt: Milliseconds
}

/** How many changes of its next revision a watcher has seen. */
function skippedBy({ from, watch }: LongPoll): number {
  return from === watch.fromRevision ? (watch.skip ?? 0) : 0
}

function watched(events: readonly WatchEvent[], next: Revision, skip: number): WatchResult {
  return { type: 'watched', events, next, ...(skip === 0 ? {} : { skip }) }
}

/** The event of a change for a request; `undefined` if none of its watchers wants it. */
function eventFor(
  change: Change,
  { range, more = [], filter }: Pick<Watch, 'range' | 'more' | 'filter'>,
): WatchEvent | undefined {
  const event = eventOf(change, range, filter)
  if (event !== undefined || more.length === 0) return event
  const other = more.find((one) => isIn(keyOf(change), one))
  return other === undefined ? undefined : eventOf(change, other, filter)
}

/** Whether a watcher wants one of the changes, which are sorted by their keys. */
function hasEventsFor({ from, watch }: LongPoll, byKey: readonly Change[]): boolean {
  const { range, more = [], filter } = watch
  return [range, ...more].some((one) => hasEventsIn(one, from, filter, byKey))
}

function hasEventsIn(
  range: KeyRange,
  from: Revision,
  filter: WatchFilter,
  byKey: readonly Change[],
): boolean {
  let low = 0
  let high = byKey.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (keyOf(byKey[middle] as Change) < range.key) low = middle + 1
    else high = middle
  }
  for (let at = low; at < byKey.length; at++) {
    const change = byKey[at] as Change
    if (!isIn(keyOf(change), range)) return false
    if (change.revision >= from && eventOf(change, range, filter) !== undefined) return true
  }
  return false
}

function eventBytes({ before, after }: Change, { prevKv }: WatchFilter): number {
  return 32 + kvBytes(after) + (prevKv === true ? kvBytes(before) : 0)
}

/** The timer that expires long polls. */
export const watchTimer = 'watch'

/** The maximum duration of a long poll. */
const waitMaxMs = 60_000

/**
 * Serves watches as long polls, each for the events of some keys since a revision.
 *
 * Any node serves them from its own committed state. It responds immediately if there are events, and
 * otherwise at the next event or on timeout. A response has whole revisions and the next revision, from which
 * the watcher continues at any node. So the watcher sees every event exactly once, and nodes keep no state
 * between polls.
 */
export class WatchServer {
  readonly #context: Context<WatchReply>
  readonly #store: Store
  readonly #config: Pick<StoreConfig, 'watchesMax' | 'watchBytesMax'>
  readonly #changedKeys: ChangedKeys
  readonly #quota: WatchQuota<NodeId>
  readonly #polls = new Set<LongPoll>()
  /** The revision up to which all waiting watchers have seen the events. */
  #seen: Revision
  #timerAt: Milliseconds | undefined

  constructor(
    context: Context<WatchReply>,
    store: Store,
    config: Pick<StoreConfig, 'watchesMax' | 'watchBytesMax'>,
  ) {
    this.#context = context
    this.#store = store
    this.#config = config
    this.#quota = new WatchQuota(config.watchesMax)
    this.#changedKeys = new ChangedKeys(store)
    this.#seen = store.revision
  }

  /** The number of pending polls. */
  get size(): number {
    return this.#polls.size
  }

  /** Handles a watch request. `clusterId` is this node's cluster ID. */
  receive(client: NodeId, watch: Watch, clusterId: number | undefined): void {
    const dueAt = this.#context.elapsed() + Math.min(waitMaxMs, watch.waitMs)
    const poll: LongPoll = { client, watch, from: watch.fromRevision, dueAt }
    // Another cluster has other events under the same revisions.
    if (watch.founding !== undefined && watch.founding !== clusterId)
      return this.#reply(poll, { type: 'other-cluster' })
    if (this.#respond(poll)) return
    if (!this.#quota.admits(client)) {
      this.#mark('refused an overload', { watches: this.#polls.size })
      return this.#reply(poll, { type: 'overloaded' })
    }
    this.#polls.add(poll)
    this.#quota.count(client, 1)
    this.#awaitTime(dueAt)
  }

  /** Responds to the watchers that have events since the last call. Called at the end of a turn. */
  flush(): void {
    const { revision, compacted } = this.#store
    if (revision === this.#seen) return
    const from = this.#seen + 1
    this.#seen = revision
    this.#changedKeys.trim()
    if (this.#polls.size === 0) return
    if (from >= compacted) return this.#notify([...this.#store.history.since(from)])
    // The store was restored from a snapshot, whose history lacks some of the events.
    for (const poll of this.#polls) if (this.#respond(poll)) this.#remove(poll)
  }

  /** Responds to expired polls. Without a leader, having no events does not prove that there were none. */
  timedOut(knowsLeader: boolean): void {
    this.#timerAt = undefined
    const now = this.#context.elapsed()
    for (const poll of this.#polls) {
      if (poll.dueAt > now) this.#awaitTime(poll.dueAt)
      else {
        this.#remove(poll)
        const progress = watched([], this.#next(poll), skippedBy(poll))
        this.#reply(poll, knowsLeader ? progress : { type: 'no-leader' })
      }
    }
  }

  #remove(poll: LongPoll): void {
    this.#polls.delete(poll)
    this.#quota.count(poll.client, -1)
  }

  #notify(changes: readonly Change[]): void {
    const byKey = changes.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
    for (const poll of this.#polls) {
      if (hasEventsFor(poll, byKey) && this.#respond(poll)) this.#remove(poll)
      else poll.from = this.#next(poll)
    }
  }

  /** Responds if there are events, if they were compacted, or if the watcher has half a revision. */
  #respond(poll: LongPoll): boolean {
    const { compacted, revision } = this.#store
    if (poll.from < compacted) {
      this.#mark('cancelled a watch of a compacted revision', { from: poll.from, compacted })
      this.#reply(poll, { type: 'watch-compacted', compacted })
      return true
    }
    const { events, next, skip } = this.#eventsFor(poll)
    // A node that lags behind may not have the revision that the watcher saw a part of.
    const isAwaited = skippedBy(poll) > 0 && poll.from <= revision
    if (events.length === 0 && !isAwaited) {
      poll.from = this.#next(poll)
      return false
    }
    if (next <= revision) this.#mark('answered a watch in parts', { upTo: next - 1, revision })
    this.#reply(poll, watched(events, next, skip))
    return true
  }

  /**
   * The events of whole revisions, up to about the size of one response, and the revision after them. If the
   * first revision with events is too large, then only its first events: `skip` says how many changes of the
   * revision `next` they cover.
   */
  #eventsFor(poll: LongPoll): { events: WatchEvent[]; next: Revision; skip: number } {
    const { watch } = poll
    const events: WatchEvent[] = []
    let bytes = 0
    let revision = poll.from
    /** How many events belong to earlier revisions. */
    let whole = 0
    const ranges = [watch.range, ...(watch.more ?? [])]
    for (const [change, offset] of this.#changedKeys.near(poll.from, ranges)) {
      if (change.revision !== revision) {
        revision = change.revision
        whole = events.length
      }
      if (revision === poll.from && offset < skippedBy(poll)) continue
      const event = eventFor(change, watch)
      if (event === undefined) continue
      bytes += eventBytes(change, watch.filter)
      if (bytes > this.#config.watchBytesMax && events.length > 0) {
        if (whole === 0) return { events, next: revision, skip: offset }
        return { events: events.slice(0, whole), next: revision, skip: 0 }
      }
      events.push(event)
    }
    return { events, next: Math.max(poll.from, this.#store.revision + 1), skip: 0 }
  }

  /** The next revision for a poll without events so far. */
  #next({ from }: LongPoll): Revision {
    return Math.max(from, this.#store.revision + 1)
  }

  #awaitTime(dueAt: Milliseconds): void {
    if (this.#timerAt !== undefined && this.#timerAt <= dueAt) return
    this.#timerAt = dueAt
    this.#context.setTimer(watchTimer, Math.max(1, dueAt - this.#context.elapsed()))
  }

  #reply({ client, watch }: LongPoll, result: WatchResult): void {
    this.#context.send(client, { type: 'ClientReply', re: watch.id, result })
  }

  #mark(name: Mark | StoreMark, data: unknown): void {
    this.#context.mark(name, data)
  }
}
