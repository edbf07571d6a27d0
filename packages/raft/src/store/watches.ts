import type { Context, Milliseconds, NodeId } from '@lockstep/process'
import type { StoreConfig } from './config.ts'
import type { Mark } from '../core/marks.ts'
import type { StoreMark } from './marks.ts'
import type { Watch, WatchReply, WatchResult } from './messages.ts'
import { type Change, keyOf, type Revision } from './key-value.ts'
import { isIn, type KeyRange } from './range.ts'
import { kvBytes } from './size.ts'
import type { Store } from './store.ts'
import { eventOf, type WatchEvent, type WatchFilter } from './watch-event.ts'

/** A watcher's question that waits for events. */
interface Held {
  readonly client: NodeId
  readonly watch: Watch
  /** The first revision that the watcher has not seen. */
  from: Revision
  readonly dueAt: Milliseconds
}

/** How many changes of its next revision a watcher has seen. */
function skippedBy({ from, watch }: Held): number {
  return from === watch.fromRevision ? (watch.skip ?? 0) : 0
}

function watched(events: readonly WatchEvent[], next: Revision, skip: number): WatchResult {
  return { type: 'watched', events, next, ...(skip === 0 ? {} : { skip }) }
}

/** The event of a change for a question; `undefined` if nobody who shares it wants the change. */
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
function isNewsFor({ from, watch }: Held, byKey: readonly Change[]): boolean {
  const { range, more = [], filter } = watch
  return [range, ...more].some((one) => isNewsIn(one, from, filter, byKey))
}

function isNewsIn(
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

/** The timer that ends the wait of a watcher. */
export const watchTimer = 'watch'

/** The longest time that a question waits. */
const waitMaxMs = 60_000

/**
 * The questions of watchers. Each asks for the events of some keys since a revision.
 *
 * Any node answers from its own state, in which all entries are committed. It answers at once if
 * there are events, otherwise after the next event, or when the time is up. An answer holds whole
 * revisions and names the next revision. The watcher continues from there, at any node. So the
 * watcher misses no event and sees none twice, and no node has to remember the watcher.
 */
export class Watches {
  readonly #context: Context<WatchReply>
  readonly #store: Store
  readonly #config: Pick<StoreConfig, 'watchesMax' | 'watchBytesMax'>
  readonly #held = new Set<Held>()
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
    this.#seen = store.revision
  }

  /** How many questions wait. */
  get size(): number {
    return this.#held.size
  }

  /** Takes a question. `founding` is the cluster of this node. */
  receive(client: NodeId, watch: Watch, founding: number | undefined): void {
    const { watchesMax } = this.#config
    const dueAt = this.#context.elapsed() + Math.min(waitMaxMs, watch.waitMs)
    const held: Held = { client, watch, from: watch.fromRevision, dueAt }
    // Another cluster has other events under the same revisions.
    if (watch.founding !== undefined && watch.founding !== founding)
      return this.#reply(held, { type: 'other-cluster' })
    if (this.#answer(held)) return
    if (this.#held.size >= watchesMax) {
      this.#mark('refused an overload', { watches: this.#held.size })
      return this.#reply(held, { type: 'overloaded' })
    }
    this.#held.add(held)
    this.#awaitTime(dueAt)
  }

  /** Answers the watchers that have events since the last call. Called at the end of a turn. */
  flush(): void {
    const { revision, compacted } = this.#store
    if (revision === this.#seen) return
    const from = this.#seen + 1
    this.#seen = revision
    if (this.#held.size === 0) return
    if (from >= compacted) return this.#show([...this.#store.history.since(from)])
    // The store was restored from a snapshot, whose history lacks some of the events.
    for (const held of this.#held) if (this.#answer(held)) this.#held.delete(held)
  }

  /** Answers the questions whose time is up. Without a leader, silence does not mean that nothing has happened. */
  timedOut(knowsLeader: boolean): void {
    this.#timerAt = undefined
    const now = this.#context.elapsed()
    for (const held of this.#held) {
      if (held.dueAt > now) this.#awaitTime(held.dueAt)
      else {
        this.#held.delete(held)
        const progress = watched([], this.#next(held), skippedBy(held))
        this.#reply(held, knowsLeader ? progress : { type: 'no-leader' })
      }
    }
  }

  #show(changes: readonly Change[]): void {
    const byKey = changes.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
    for (const held of this.#held) {
      if (isNewsFor(held, byKey) && this.#answer(held)) this.#held.delete(held)
      else held.from = this.#next(held)
    }
  }

  /** Answers if there are events, if they were compacted, or if the watcher has half a revision. */
  #answer(held: Held): boolean {
    const { compacted, revision } = this.#store
    if (held.from < compacted) {
      this.#mark('cancelled a watch of a compacted revision', { from: held.from, compacted })
      this.#reply(held, { type: 'watch-compacted', compacted })
      return true
    }
    const { events, next, skip } = this.#eventsFor(held)
    // A node that lags behind may not have the revision that the watcher saw a part of.
    const isAwaited = skippedBy(held) > 0 && held.from <= revision
    if (events.length === 0 && !isAwaited) {
      held.from = this.#next(held)
      return false
    }
    if (next <= revision) this.#mark('answered a watch in parts', { upTo: next - 1, revision })
    this.#reply(held, watched(events, next, skip))
    return true
  }

  /**
   * The events of whole revisions, up to about the bytes of one answer, and the revision after them.
   * If the first revision with events is too large, then only its first events: `skip` says how
   * many changes of the revision `next` they cover.
   */
  #eventsFor(held: Held): { events: WatchEvent[]; next: Revision; skip: number } {
    const { watch } = held
    const events: WatchEvent[] = []
    let bytes = 0
    /** How many changes of the current revision were looked at. */
    let looked = 0
    let revision = held.from
    /** How many events belong to earlier revisions. */
    let whole = 0
    for (const change of this.#store.history.since(held.from)) {
      if (change.revision !== revision) {
        revision = change.revision
        looked = 0
        whole = events.length
      }
      looked++
      if (revision === held.from && looked <= skippedBy(held)) continue
      const event = eventFor(change, watch)
      if (event === undefined) continue
      bytes += eventBytes(change, watch.filter)
      if (bytes > this.#config.watchBytesMax && events.length > 0) {
        if (whole === 0) return { events, next: revision, skip: looked - 1 }
        return { events: events.slice(0, whole), next: revision, skip: 0 }
      }
      events.push(event)
    }
    return { events, next: Math.max(held.from, this.#store.revision + 1), skip: 0 }
  }

  /** The next revision for a question without events so far. */
  #next({ from }: Held): Revision {
    return Math.max(from, this.#store.revision + 1)
  }

  #awaitTime(dueAt: Milliseconds): void {
    if (this.#timerAt !== undefined && this.#timerAt <= dueAt) return
    this.#timerAt = dueAt
    this.#context.setTimer(watchTimer, Math.max(1, dueAt - this.#context.elapsed()))
  }

  #reply({ client, watch }: Held, result: WatchResult): void {
    this.#context.send(client, { type: 'ClientReply', re: watch.id, result })
  }

  #mark(name: Mark | StoreMark, data: unknown): void {
    this.#context.mark(name, data)
  }
}
