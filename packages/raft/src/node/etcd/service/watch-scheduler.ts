import type { Milliseconds } from '@lockstep/process'
import type { Store } from '../../../store/store.ts'
import { ChangedKeys } from '../../../store/changed-keys.ts'
import { WatchQuota } from '../../../store/watch-quota.ts'
import { WatcherIndex } from './watcher-index.ts'

/** The time budget for watches per turn of the event loop, which Raft's heartbeats need too. */
const turnMs: Milliseconds = 10
const watchersMax = 100_000
/** A watch keeps its range in memory, outside the quota of the store. */
const rangeBytesMax = 4096

/** A watch stream, as the scheduler sees it. */
interface ScheduledStream {
  /** Sends one response, and returns whether there may be another one. */
  sendNext(): boolean
  notifyProgress(): void
}

/** Schedules a gateway's watch streams round-robin. They read the history of this node's store. */
export class WatchScheduler {
  readonly index: WatcherIndex
  readonly changedKeys: ChangedKeys
  readonly quota: WatchQuota<object> = new WatchQuota(watchersMax)
  readonly streams: Set<ScheduledStream> = new Set()
  /** The streams that may have something to send, in the order of their turns. */
  readonly due: Set<ScheduledStream> = new Set()
  /** The streams that have something to send once the store reaches a later revision. */
  readonly awaiting: Set<ScheduledStream> = new Set()
  #isScheduled = false

  constructor(store: Store) {
    this.index = new WatcherIndex(store)
    this.changedKeys = new ChangedKeys(store)
  }

  /** Why a new watch is rejected, if it is. `rangeBytes` is the size of its key and range end. */
  refusalOf(client: object, rangeBytes: number): string | undefined {
    if (rangeBytes > rangeBytesMax)
      return `lockstep: the range of a watch has at most ${rangeBytesMax} bytes`
    return this.quota.admits(client)
      ? undefined
      : `lockstep: a member has at most ${watchersMax} watches`
  }

  /** Sends the events of the changes since the last call. */
  poll(): void {
    if (!this.index.poll()) return
    for (const stream of this.awaiting) this.due.add(stream)
    this.awaiting.clear()
    this.#work()
  }

  /** Gives a stream a turn soon. */
  serve(stream: ScheduledStream): void {
    this.due.add(stream)
    this.#workLater()
  }

  notifyProgress(): void {
    this.poll()
    for (const stream of this.streams) stream.notifyProgress()
  }

  #workLater(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    setImmediate(() => {
      this.#isScheduled = false
      this.poll()
      this.#work()
    })
  }

  #work(): void {
    const startedAt = performance.now()
    for (const stream of this.due) {
      if (performance.now() - startedAt > turnMs) return this.#workLater()
      this.due.delete(stream)
      if (stream.sendNext()) this.due.add(stream)
    }
  }
}
