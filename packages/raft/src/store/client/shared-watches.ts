import { type Milliseconds, type Port, type Signal, unlessAborted } from '@lockstep/process'
import { textBytes } from '@lockstep/process/validation'
import type { Revision } from '../key-value.ts'
import { isIn, type KeyRange } from '../range.ts'
import { revisionOf, type WatchEvent, type WatchFilter } from '../watch-event.ts'
import { validateWatch } from '../validate.ts'
import {
  type WatchAnswer,
  WatchPoller,
  type WatchOptions,
  type PollOptions,
} from './watch-poller.ts'

/** The maximum number of watchers per request. */
export const watchersPerPollMax = 100

/** The approximate size limit of the ranges in one request. A larger range gets its own. */
const rangesBytesMax = 64 * 1024

/** Watchers that poll within this time share one request from the start. */
const lingerMs: Milliseconds = 1

/** Multiplexes a client's watchers, up to a hundred per long poll. Each sees the same events as if it polled alone. */
export class SharedWatches {
  readonly #port: Port
  readonly #pollOptions: PollOptions
  readonly #signal: Pick<Signal, 'aborted'>
  #groups: readonly Group[] = []

  constructor(port: Port, pollOptions: PollOptions, signal: Pick<Signal, 'aborted'>) {
    this.#port = port
    this.#pollOptions = pollOptions
    this.#signal = signal
  }

  /** Creates a multiplexed watcher. The caller must eventually call its `leave`. */
  watcher(range: KeyRange, filter: WatchFilter, from: Revision): SharedWatcher {
    this.#groups = this.#groups.filter(({ members }) => members.size > 0)
    const { founding: clusterId } = this.#pollOptions.nodes
    const known = this.#groups.find((one) => one.clusterId === clusterId && one.hasRoomFor(range))
    const group = known ?? new Group(this.#port, this.#pollOptions, this.#signal)
    if (known === undefined) this.#groups = [...this.#groups, group]
    return new SharedWatcher(group, range, filter, from)
  }
}

/** A watcher that shares its long poll with others. */
export class SharedWatcher {
  readonly range: KeyRange
  readonly filter: WatchFilter
  /** This watcher's validation error, which must not affect the others. */
  readonly #problem: string | undefined
  readonly #group: Group
  #next: Revision
  #resolve: ((response: WatchAnswer | undefined) => void) | undefined

  constructor(group: Group, range: KeyRange, options: WatchFilter, from: Revision) {
    const { noPut = false, noDelete = false, prevKv = false } = options
    const filter = { noPut, noDelete, prevKv }
    this.range = range
    this.filter = filter
    this.#problem = validateWatch({ type: 'Watch', range, filter, fromRevision: from, waitMs: 0 })
    this.#group = group
    this.#next = from
    group.members.add(this)
  }

  /** The first revision that was not seen. */
  get next(): Revision {
    return this.#next
  }

  /** Waits for the next response. `undefined` means that the poll brought no information; poll again. */
  poll(): Promise<WatchAnswer | undefined> {
    if (this.#problem !== undefined)
      return Promise.resolve({ type: 'refused', text: this.#problem })
    return new Promise((settle) => {
      this.#resolve = settle
      this.#group.wait(this)
    })
  }

  leave(): void {
    this.#group.leave(this)
  }

  /** Receives its part of a response that covers all revisions before `next`. */
  deliver(response: WatchAnswer | undefined, next: Revision): void {
    const own = response === undefined ? undefined : this.#filterResponse(response, next)
    this.#next = Math.max(this.#next, next)
    this.#resolve?.(own)
  }

  #filterResponse(response: WatchAnswer, next: Revision): WatchAnswer | undefined {
    if (response.type === 'refused') return response
    if (response.type === 'compacted') return this.#next < response.compacted ? response : undefined
    if (next <= this.#next) return undefined
    const all = response.type === 'events' ? response.events : []
    const events = all.flatMap((event) =>
      revisionOf(event) < this.#next ? [] : this.#filterEvent(event),
    )
    const revision = next - 1
    return events.length === 0
      ? { type: 'progress', revision }
      : { type: 'events', revision, events }
  }

  /** Applies this watcher's range and filter to an event. */
  #filterEvent(event: WatchEvent): readonly WatchEvent[] {
    const { noPut, noDelete, prevKv } = this.filter
    const key = event.type === 'put' ? event.kv.key : event.key
    if ((event.type === 'put' ? noPut : noDelete) === true || !isIn(key, this.range)) return []
    const { prevKv: _, ...bare } = event
    return [prevKv === true ? event : bare]
  }
}

/** Watchers that share a long poll. */
class Group {
  /** The watchers that have not left. */
  readonly members: Set<SharedWatcher> = new Set()
  /** The ID of the watched cluster, if known. */
  readonly clusterId: number | undefined
  readonly #port: Port
  readonly #pollOptions: PollOptions
  readonly #signal: Pick<Signal, 'aborted'>
  readonly #waiting = new Set<SharedWatcher>()
  #isPolling = false
  /** Abandons the current poll, because it does not include a new watcher. */
  #onJoined: () => void = () => {}

  constructor(port: Port, pollOptions: PollOptions, signal: Pick<Signal, 'aborted'>) {
    this.clusterId = pollOptions.nodes.founding
    this.#port = port
    this.#pollOptions = { ...pollOptions, founding: this.clusterId }
    this.#signal = signal
  }

  hasRoomFor(range: KeyRange): boolean {
    let bytes = rangeBytes(range)
    for (const member of this.members) bytes += rangeBytes(member.range)
    return this.members.size < watchersPerPollMax && bytes <= rangesBytesMax
  }

  wait(watcher: SharedWatcher): void {
    this.#waiting.add(watcher)
    this.#onJoined()
    if (!this.#isPolling) void this.#poll()
  }

  leave(watcher: SharedWatcher): void {
    this.members.delete(watcher)
    this.#waiting.delete(watcher)
  }

  async #poll(): Promise<void> {
    this.#isPolling = true
    while (this.#waiting.size > 0) {
      await this.#port.sleep(lingerMs)
      const joined = new Promise<'joined'>((resolve) => {
        this.#onJoined = () => resolve('joined')
      })
      await this.#pollFor([...this.#waiting], joined)
    }
    this.#isPolling = false
  }

  /** Polls until there is a response for these watchers, or another one joins them. */
  async #pollFor(watchers: readonly SharedWatcher[], joined: Promise<'joined'>): Promise<void> {
    const [first, ...others] = watchers
    if (first === undefined) return
    const from = Math.min(...watchers.map(({ next }) => next))
    const more = others.map(({ range }) => range)
    const filter = widest(watchers.map((member) => member.filter))
    const poller = new WatchPoller(this.#port, this.#pollOptions, first.range, filter, from, more)
    for (;;) {
      const response = await Promise.race([poller.ask(), joined])
      if (response === 'joined') return
      if (response === undefined && !this.#signal.aborted && this.#waiting.size > 0) continue
      for (const member of watchers) {
        if (this.#waiting.delete(member)) member.deliver(response, poller.next)
      }
      return
    }
  }
}

function rangeBytes({ key, end = '' }: KeyRange): number {
  return textBytes(key) + textBytes(end)
}

/** The filter that passes every event that some watcher wants. */
function widest(filters: readonly WatchFilter[]): WatchFilter {
  return {
    noPut: filters.every(({ noPut }) => noPut === true),
    noDelete: filters.every(({ noDelete }) => noDelete === true),
    prevKv: filters.some(({ prevKv }) => prevKv === true),
  }
}

/**
 * The responses to a watcher, until its consumer stops, it or its client is aborted, or the next events were
 * compacted.
 */
export async function* responsesOf(
  watcher: SharedWatcher,
  options: WatchOptions,
  client: Pick<Signal, 'aborted'>,
): AsyncGenerator<WatchAnswer, void, undefined> {
  const { progress, signal } = options
  const isOver = (): boolean => signal?.aborted === true || client.aborted
  try {
    while (!isOver()) {
      const response = await unlessAborted(watcher.poll(), signal)
      if (response === undefined || (response.type === 'progress' && progress !== true)) continue
      yield response
      if (response.type === 'compacted' || response.type === 'refused') return
    }
  } finally {
    watcher.leave()
  }
}
