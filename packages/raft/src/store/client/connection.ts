import type { Milliseconds, Port, Signal } from '@lockstep/process'
import type { ReadOptions } from '../../core/client/call-options.ts'
import { transientCodes } from '../../core/client/stop-conditions.ts'
import type { Outcome } from '../../core/client/outcome.ts'
import { type RaftClientOptions, TryRaftClient } from '../../core/client/try-client.ts'
import { storeFormat } from '../format.ts'
import type { Revision } from '../key-value.ts'
import { type ReadOp, readIn, type StoreOp, type StoreValue } from '../operation.ts'
import type { KeyRange } from '../range.ts'
import type { WatchFilter } from '../watch-event.ts'
import { toOutcome, type StoreOutcome } from './outcome.ts'
import { responsesOf, SharedWatches } from './shared-watches.ts'
import {
  type WatchAnswer,
  WatchPoller,
  type WatchOptions,
  type PollOptions,
} from './watch-poller.ts'

/** A store client's seed nodes, timeouts and limits. */
export interface StoreClientOptions extends RaftClientOptions {
  /** How long a node may hold a watch's long poll without events; 5000 by default. */
  readonly watchWaitMs?: Milliseconds
}

/** The session and the watches of a client. */
export class StoreConnection {
  readonly port: Port
  readonly client: TryRaftClient<StoreOp, StoreValue, ReadOp>
  readonly #pollOptions: PollOptions
  readonly #watches: SharedWatches
  readonly #ended: Pick<Signal, 'aborted'>

  constructor(port: Port, options: StoreClientOptions) {
    this.port = port
    this.client = new TryRaftClient(port, options, storeFormat)
    const { attemptTimeoutMs = 500, backoffMs = 20, watchWaitMs: waitMs = 5000, signal } = options
    const { nodes, obstacles: stopConditions } = this.client
    this.#pollOptions = { nodes, stopConditions, attemptTimeoutMs, backoffMs, waitMs }
    this.#ended = {
      get aborted() {
        return signal?.aborted === true || port.isClosed === true
      },
    }
    this.#watches = new SharedWatches(port, this.#pollOptions, this.#ended)
  }

  /** Runs one operation. With `from` any node may serve a read; without it the leader does. */
  execute(op: StoreOp, options: ReadOptions | undefined): Promise<Outcome<StoreValue>> {
    const mayUseAnyNode = options?.from !== undefined && this.client.refusalOf(op) === undefined
    const read = mayUseAnyNode ? readIn(op) : undefined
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
        yield* responsesOf(watcher, options, this.#ended)
        return
      }
      if (transientCodes.includes(from.code)) continue
      yield { type: 'refused', text: from.text }
      return
    }
  }

  /** An unshared watcher that polls only on demand, whereas `watch` polls continuously. */
  watcher(range: KeyRange, filter: WatchFilter, from: Revision): WatchPoller {
    const pollOptions = { ...this.#pollOptions, founding: this.client.nodes.founding }
    return new WatchPoller(this.port, pollOptions, range, filter, from)
  }

  /** The first revision of a watch. */
  async #startOf(
    range: KeyRange,
    { fromRevision, signal }: WatchOptions,
  ): Promise<StoreOutcome<Revision>> {
    if (fromRevision === undefined) {
      const now = await this.execute({ type: 'range', ...range, countOnly: true }, { signal })
      return toOutcome('range', now, ({ revision }) => revision + 1)
    }
    // Without the cluster ID, a watcher would trust a node of another cluster.
    if (this.client.nodes.founding === undefined) {
      const members = await this.client.members({ signal })
      if (members.type !== 'ok') return members
    }
    return { type: 'ok', value: fromRevision }
  }
}
