import { type Milliseconds, type Port, type Signal, unlessAborted } from '@lockstep/process'
import { textBytes } from '@lockstep/process/validation'
import type { Revision } from '../key-value.ts'
import { isIn, type KeyRange } from '../range.ts'
import { revisionOf, type WatchEvent, type WatchFilter } from '../watch-event.ts'
import { wrongWithWatch } from '../validate.ts'
import { type WatchAnswer, Watching, type WatchOptions, type WatchPatience } from './watching.ts'

/** The most watchers that share one question. */
export const sharersMax = 100

/** About the most bytes of the ranges in one question. A larger range is asked for alone. */
const rangesBytesMax = 64 * 1024

/** Watchers that ask within this time share one question from the start. */
const gatherMs: Milliseconds = 1

/**
 * The watchers of one client. They ask together, so a node holds one question for up to a hundred of
 * them. Each watcher sees the same as if it asked alone.
 */
export class SharedWatches {
  readonly #port: Port
  readonly #patience: WatchPatience
  readonly #signal: Pick<Signal, 'aborted'> | undefined
  #groups: readonly Group[] = []

  constructor(port: Port, patience: WatchPatience, signal: Pick<Signal, 'aborted'> | undefined) {
    this.#port = port
    this.#patience = patience
    this.#signal = signal
  }

  /** A watcher that asks together with others. It must leave in the end. */
  watcher(range: KeyRange, filter: WatchFilter, from: Revision): SharedWatcher {
    this.#groups = this.#groups.filter(({ members }) => members.size > 0)
    const { founding } = this.#patience.nodes
    const known = this.#groups.find((one) => one.founding === founding && one.hasRoomFor(range))
    const group = known ?? new Group(this.#port, this.#patience, this.#signal)
    if (known === undefined) this.#groups = [...this.#groups, group]
    return new SharedWatcher(group, range, filter, from)
  }
}

/** One of several watchers that ask together. */
export class SharedWatcher {
  readonly range: KeyRange
  readonly filter: WatchFilter
  /** Why no node could answer this watcher. The others must not hear of that. */
  readonly #wrong: string | undefined
  readonly #group: Group
  #next: Revision
  #settle: ((answer: WatchAnswer | undefined) => void) | undefined

  constructor(group: Group, range: KeyRange, options: WatchFilter, from: Revision) {
    const { noPut = false, noDelete = false, prevKv = false } = options
    const filter = { noPut, noDelete, prevKv }
    this.range = range
    this.filter = filter
    this.#wrong = wrongWithWatch({ type: 'Watch', range, filter, fromRevision: from, waitMs: 0 })
    this.#group = group
    this.#next = from
    group.members.add(this)
  }

  /** The first revision that was not seen. */
  get next(): Revision {
    return this.#next
  }

  /** Waits for the next answer. `undefined` says nothing about the keys. */
  ask(): Promise<WatchAnswer | undefined> {
    if (this.#wrong !== undefined) return Promise.resolve({ type: 'refused', text: this.#wrong })
    return new Promise((settle) => {
      this.#settle = settle
      this.#group.wait(this)
    })
  }

  leave(): void {
    this.#group.leave(this)
  }

  /** Takes its part of an answer that covers all revisions before `next`. */
  take(answer: WatchAnswer | undefined, next: Revision): void {
    const own = answer === undefined ? undefined : this.#partOf(answer, next)
    this.#next = Math.max(this.#next, next)
    this.#settle?.(own)
  }

  #partOf(answer: WatchAnswer, next: Revision): WatchAnswer | undefined {
    if (answer.type === 'refused') return answer
    if (answer.type === 'compacted') return this.#next < answer.compacted ? answer : undefined
    if (next <= this.#next) return undefined
    const all = answer.type === 'events' ? answer.events : []
    const events = all.flatMap((event) => (revisionOf(event) < this.#next ? [] : this.#own(event)))
    const revision = next - 1
    return events.length === 0
      ? { type: 'progress', revision }
      : { type: 'events', revision, events }
  }

  /** The event as this watcher wants it, or nothing. */
  #own(event: WatchEvent): readonly WatchEvent[] {
    const { noPut, noDelete, prevKv } = this.filter
    const key = event.type === 'put' ? event.kv.key : event.key
    if ((event.type === 'put' ? noPut : noDelete) === true || !isIn(key, this.range)) return []
    const { prevKv: _, ...bare } = event
    return [prevKv === true ? event : bare]
  }
}

/** Watchers that share a question. */
class Group {
  /** The watchers that have not left. */
  readonly members: Set<SharedWatcher> = new Set()
  /** The cluster that they watch, if a leader has named it. */
  readonly founding: number | undefined
  readonly #port: Port
  readonly #patience: WatchPatience
  readonly #signal: Pick<Signal, 'aborted'> | undefined
  readonly #waiting = new Set<SharedWatcher>()
  #isAsking = false
  /** Ends the wait for an answer, because the question lacks a watcher. */
  #joined: () => void = () => {}

  constructor(port: Port, patience: WatchPatience, signal: Pick<Signal, 'aborted'> | undefined) {
    this.founding = patience.nodes.founding
    this.#port = port
    this.#patience = { ...patience, founding: this.founding }
    this.#signal = signal
  }

  hasRoomFor(range: KeyRange): boolean {
    let bytes = rangeBytes(range)
    for (const member of this.members) bytes += rangeBytes(member.range)
    return this.members.size < sharersMax && bytes <= rangesBytesMax
  }

  wait(watcher: SharedWatcher): void {
    this.#waiting.add(watcher)
    this.#joined()
    if (!this.#isAsking) void this.#ask()
  }

  leave(watcher: SharedWatcher): void {
    this.members.delete(watcher)
    this.#waiting.delete(watcher)
  }

  async #ask(): Promise<void> {
    this.#isAsking = true
    while (this.#waiting.size > 0) {
      await this.#port.sleep(gatherMs)
      const joined = new Promise<'joined'>((resolve) => {
        this.#joined = () => resolve('joined')
      })
      await this.#askFor([...this.#waiting], joined)
    }
    this.#isAsking = false
  }

  /** Asks until there is an answer for these watchers, or another one joins them. */
  async #askFor(sharers: readonly SharedWatcher[], joined: Promise<'joined'>): Promise<void> {
    const [first, ...others] = sharers
    if (first === undefined) return
    const from = Math.min(...sharers.map(({ next }) => next))
    const more = others.map(({ range }) => range)
    const filter = widest(sharers.map((sharer) => sharer.filter))
    const watching = new Watching(this.#port, this.#patience, first.range, filter, from, more)
    for (;;) {
      const answer = await Promise.race([watching.ask(), joined])
      if (answer === 'joined') return
      if (answer === undefined && this.#signal?.aborted !== true && this.#waiting.size > 0) continue
      for (const sharer of sharers) {
        if (this.#waiting.delete(sharer)) sharer.take(answer, watching.next)
      }
      return
    }
  }
}

function rangeBytes({ key, end = '' }: KeyRange): number {
  return textBytes(key) + textBytes(end)
}

/** Leaves out only what nobody wants. */
function widest(filters: readonly WatchFilter[]): WatchFilter {
  return {
    noPut: filters.every(({ noPut }) => noPut === true),
    noDelete: filters.every(({ noDelete }) => noDelete === true),
    prevKv: filters.some(({ prevKv }) => prevKv === true),
  }
}

/**
 * The answers to a watcher, until its consumer leaves, it or its client is aborted, or the next
 * events were compacted.
 */
export async function* answersTo(
  watching: SharedWatcher,
  options: WatchOptions,
  client: Pick<Signal, 'aborted'> | undefined,
): AsyncGenerator<WatchAnswer, void, undefined> {
  const { progress, signal } = options
  const isOver = (): boolean => signal?.aborted === true || client?.aborted === true
  try {
    while (!isOver()) {
      const answer = await unlessAborted(watching.ask(), signal)
      if (answer === undefined || (answer.type === 'progress' && progress !== true)) continue
      yield answer
      if (answer.type === 'compacted' || answer.type === 'refused') return
    }
  } finally {
    watching.leave()
  }
}
