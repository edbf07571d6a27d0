import type { Milliseconds, Port, Signal } from '@lockstep/process'
import type { ReadOptions } from '../../core/client/call-options.ts'
import { passingCodes } from '../../core/client/obstacles.ts'
import type { Outcome } from '../../core/client/outcome.ts'
import { type RaftClientOptions, TryRaftClient } from '../../core/client/try-client.ts'
import { storeFormat } from '../format.ts'
import type { Revision } from '../key-value.ts'
import { type ReadOp, readIn, type StoreOp, type StoreValue } from '../operation.ts'
import type { KeyRange } from '../range.ts'
import type { WatchFilter } from '../watch-event.ts'
import { answerTo, type StoreOutcome } from './refused.ts'
import { answersTo, SharedWatches } from './shared-watches.ts'
import { type WatchAnswer, Watching, type WatchOptions, type WatchPatience } from './watching.ts'

/** The nodes that a client of the store asks, and how patiently. */
export interface StoreClientOptions extends RaftClientOptions {
  /** How long a node may hold a watcher's question for which it has no events; 5000 if not given. */
  readonly watchWaitMs?: Milliseconds
}

/** The session and the watches of a client. */
export class StoreConnection {
  readonly port: Port
  readonly client: TryRaftClient<StoreOp, StoreValue, ReadOp>
  readonly #patience: WatchPatience
  readonly #watches: SharedWatches
  readonly #ended: Pick<Signal, 'aborted'>

  constructor(port: Port, options: StoreClientOptions) {
    this.port = port
    this.client = new TryRaftClient(port, options, storeFormat)
    const { attemptTimeoutMs = 500, backoffMs = 20, watchWaitMs: waitMs = 5000, signal } = options
    const { nodes, obstacles } = this.client
    this.#patience = { nodes, obstacles, attemptTimeoutMs, backoffMs, waitMs }
    this.#ended = {
      get aborted() {
        return signal?.aborted === true || port.isClosed === true
      },
    }
    this.#watches = new SharedWatches(port, this.#patience, this.#ended)
  }

  /** Runs one operation. With `from` any node may answer a read; without it the leader does. */
  ask(op: StoreOp, options: ReadOptions | undefined): Promise<Outcome<StoreValue>> {
    const isAsked = options?.from !== undefined && this.client.refusalOf(op) === undefined
    const read = isAsked ? readIn(op) : undefined
    return read === undefined ? this.client.propose(op, options) : this.client.query(read, options)
  }

  /** Watches the keys of a range, until the watch or the client ends. */
  async *watch(
    range: KeyRange,
    options: WatchOptions,
  ): AsyncGenerator<WatchAnswer, void, undefined> {
    for (;;) {
      const from = await this.#startOf(range, options)
      if (options.signal?.aborted === true || this.#ended.aborted) return
      if (from.type === 'ok') {
        const watcher = this.#watches.watcher(range, options, from.value)
        yield* answersTo(watcher, options, this.#ended)
        return
      }
      if (passingCodes.includes(from.code)) continue
      yield { type: 'refused', text: from.text }
      return
    }
  }

  /** A watcher that asks alone, and only when it is called. `watch` asks again and again. */
  watcher(range: KeyRange, filter: WatchFilter, from: Revision): Watching {
    const patience = { ...this.#patience, founding: this.client.nodes.founding }
    return new Watching(this.port, patience, range, filter, from)
  }

  /** The first revision of a watch. */
  async #startOf(
    range: KeyRange,
    { fromRevision, signal }: WatchOptions,
  ): Promise<StoreOutcome<Revision>> {
    if (fromRevision === undefined) {
      const now = await this.ask({ type: 'range', ...range, countOnly: true }, { signal })
      return answerTo('range', now, ({ revision }) => revision + 1)
    }
    // A watcher that no leader has told its cluster would believe a node of another one.
    if (this.client.nodes.founding === undefined) {
      const members = await this.client.members({ signal })
      if (members.type !== 'ok') return members
    }
    return { type: 'ok', value: fromRevision }
  }
}
