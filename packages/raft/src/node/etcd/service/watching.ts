import type { Milliseconds } from '@lockstep/process'
import type { Store } from '../../../store/store.ts'
import { ChangedKeys } from './changed-keys.ts'
import { Watchers } from './watchers.ts'

/** Watches may take so much of one turn of the event loop. Raft's heartbeats need the loop too. */
const turnMs: Milliseconds = 10
const watchersMax = 100_000
/** A watch keeps its range in memory, outside the quota of the store. */
const rangeBytesMax = 4096

/** What a stream of watches does when it is its turn. */
interface Served {
  /** Sends one response, and returns whether there may be another one. */
  sendNext(): boolean
  notifyProgress(): void
}

/** Gives the watch streams of a gateway their turns. They read the history of this node's own store. */
export class Watching {
  readonly index: Watchers
  readonly changedKeys: ChangedKeys
  readonly streams: Set<Served> = new Set()
  /** The streams that may have something to send, in the order of their turns. */
  readonly due: Set<Served> = new Set()
  /** The streams that have something to send once the store reaches a later revision. */
  readonly awaiting: Set<Served> = new Set()
  #isScheduled = false

  constructor(store: Store) {
    this.index = new Watchers(store)
    this.changedKeys = new ChangedKeys(store)
  }

  /** Why there is no room for another watch, whose key and end have so many bytes. */
  refusalOf(rangeBytes: number): string | undefined {
    if (rangeBytes > rangeBytesMax)
      return `lockstep: the range of a watch has at most ${rangeBytesMax} bytes`
    return this.index.size < watchersMax
      ? undefined
      : `lockstep: a member has at most ${watchersMax} watches`
  }

  /** Sends the events of the changes since the last call. */
  look(): void {
    if (!this.index.look()) return
    for (const stream of this.awaiting) this.due.add(stream)
    this.awaiting.clear()
    this.#work()
  }

  /** Gives a stream a turn soon. */
  serve(stream: Served): void {
    this.due.add(stream)
    this.#workLater()
  }

  notifyProgress(): void {
    this.look()
    for (const stream of this.streams) stream.notifyProgress()
  }

  #workLater(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    setImmediate(() => {
      this.#isScheduled = false
      this.look()
      this.#work()
    })
  }

  #work(): void {
    const began = performance.now()
    for (const stream of this.due) {
      if (performance.now() - began > turnMs) return this.#workLater()
      this.due.delete(stream)
      if (stream.sendNext()) this.due.add(stream)
    }
  }
}
