/** Names of an earlier release, so that existing applications keep working. New code needs none of them. */
import type { Milliseconds, NodeId, Port, Shapes, Signal } from '@lockstep/process'
import type { ReadFrom } from './core/messages.ts'
import type { RaftNode as MachineNode } from './core/node.ts'
import { paper as paperRules, type Rules as CoreRules } from './core/rules.ts'
import { StoreConnection, type StoreClientOptions } from './store/client/connection.ts'
import type { StoreOutcome } from './store/client/outcome.ts'
import { type Grant, TryStoreClient } from './store/client/try-client.ts'
import type { WatchAnswer, WatchPoller, WatchOptions } from './store/client/watch-poller.ts'
import { completeStoreConfig, type StoreOptions } from './store/config.ts'
import type { KeyValue, Revision } from './store/key-value.ts'
import { type StoreContext, StoreNode } from './store/node.ts'
import type * as o from './store/operation.ts'
import type { KeyRange } from './store/range.ts'
import { storeShapes } from './store/shapes.ts'
import type { WatchFilter } from './store/watch-event.ts'

/**
 * The safety decisions of a node.
 *
 * @deprecated Use `Rules` of `@lockstep/raft/testing`.
 */
export type Rules = CoreRules

/**
 * The rules as the paper has them.
 *
 * @deprecated Use `paper` of `@lockstep/raft/testing`.
 */
export const paper: Rules = paperRules

/**
 * A signal that cancels a watch.
 *
 * @deprecated Use `Signal` of `@lockstep/process`.
 */
export type Abort = Signal

/**
 * A watcher that polls only when it is called.
 *
 * @deprecated Use `StoreClient.watch`.
 */
export type Watching = WatchPoller

/**
 * The shapes of the store's messages.
 *
 * @deprecated Use `storeShapes`.
 */
export const raftShapes: Shapes = storeShapes

/** A node that replicates a state machine, as `replicated` builds it. */
export type RaftNode = MachineNode

/**
 * The class of the nodes that `raft` builds.
 *
 * @deprecated Use `replicatedStore`, whose nodes have the type `StoreNode`.
 */
export const RaftNode: new (
  context: StoreContext,
  options: StoreOptions,
  rules?: Rules,
) => StoreNode = class extends StoreNode {
  constructor(context: StoreContext, options: StoreOptions, rules?: Rules) {
    super(context, completeStoreConfig(options), rules)
  }
}

/**
 * How to build the nodes of one replicated store.
 *
 * @deprecated Use `replicatedStore`.
 */
export function raft(options: StoreOptions, rules?: Rules): (context: StoreContext) => StoreNode {
  const config = completeStoreConfig(options)
  return (context) => new RaftNode(context, config, rules)
}

/** The methods that `RaftClient` had as the client of the store. Outcomes are values, and none rejects. */
export class StoreMethods {
  readonly #port: Port
  readonly #options: StoreClientOptions
  #cached: { readonly connection: StoreConnection; readonly store: TryStoreClient } | undefined

  constructor(port: Port, options: StoreClientOptions) {
    this.#port = port
    this.#options = options
  }

  /** Created lazily, because a client of another state machine never needs it. */
  get #client(): { readonly connection: StoreConnection; readonly store: TryStoreClient } {
    if (this.#cached === undefined) {
      const connection = new StoreConnection(this.#port, this.#options)
      this.#cached = { connection, store: new TryStoreClient(connection) }
    }
    return this.#cached
  }

  /** @deprecated Use `StoreClient.get(key, { from })`. */
  get(key: string, from?: ReadFrom): Promise<StoreOutcome<string | null>> {
    return this.#client.store.get(key, { from })
  }

  /** @deprecated Use `StoreClient.put`. */
  put(key: string, value: string): Promise<StoreOutcome<undefined>>
  /** @deprecated Use `StoreClient.put`. */
  put(
    key: string,
    value: string | undefined,
    options: o.PutOptions,
  ): Promise<StoreOutcome<o.PutResult>>
  put(
    key: string,
    value: string | undefined,
    options?: o.PutOptions,
  ): Promise<StoreOutcome<o.PutResult | undefined>> {
    const { store } = this.#client
    if (options === undefined) return store.put(key, value ?? '')
    return store.put(key, options.ignoreValue === true ? value : (value ?? ''), options)
  }

  /** @deprecated Use `StoreClient.delete`. */
  delete(key: string): Promise<StoreOutcome<boolean>> {
    return this.#client.store.delete(key)
  }

  /** @deprecated Use `StoreClient.deleteRange`. */
  deleteRange(
    range: KeyRange,
    options?: o.DeleteOptions,
  ): Promise<StoreOutcome<o.DeleteRangeResult>> {
    return this.#client.store.deleteRange(range, options)
  }

  /** @deprecated Use `StoreClient.cas`. */
  cas(key: string, from: string | null, to: string): Promise<StoreOutcome<boolean>> {
    return this.#client.store.cas(key, from, to)
  }

  /** @deprecated Use `StoreClient.range`. */
  range(range: KeyRange, options?: o.RangeOptions): Promise<StoreOutcome<o.RangeResult>> {
    return this.#client.store.range(range, options)
  }

  /** @deprecated Use `StoreClient.keyValue`. */
  keyValue(key: string): Promise<StoreOutcome<KeyValue | null>> {
    return this.#client.store.keyValue(key)
  }

  /** @deprecated Use `StoreClient.txn`. */
  txn(txn: Partial<Omit<o.TxnOp, 'type'>>): Promise<StoreOutcome<o.TxnResult>> {
    return this.#client.store.txn(txn)
  }

  /** @deprecated Use `StoreClient.compact`. */
  compact(revision: Revision): Promise<StoreOutcome<undefined>> {
    return this.#client.store.compact(revision)
  }

  /** @deprecated Use `StoreClient.grant(ttlMs, { id })`. */
  grant(ttlMs: Milliseconds, id: number = 0): Promise<StoreOutcome<Grant>> {
    return this.#client.store.grant(ttlMs, { id })
  }

  /** @deprecated Use `StoreClient.revoke`. */
  revoke(lease: number): Promise<StoreOutcome<undefined>> {
    return this.#client.store.revoke(lease)
  }

  /** @deprecated Use `StoreClient.keepAlive`. */
  keepAlive(lease: number): Promise<StoreOutcome<Milliseconds>> {
    return this.#client.store.keepAlive(lease)
  }

  /** @deprecated Use `StoreClient.timeToLive(lease, { keys })`. */
  timeToLive(lease: number, keys: boolean = false): Promise<StoreOutcome<o.TimeToLive>> {
    return this.#client.store.timeToLive(lease, { keys })
  }

  /** @deprecated Use `StoreClient.leases`. */
  leases(): Promise<StoreOutcome<readonly number[]>> {
    return this.#client.store.leases()
  }

  /** @deprecated Use `StoreClient.watch`. */
  watch(range: KeyRange, options?: WatchOptions): AsyncGenerator<WatchAnswer, void, undefined> {
    return this.#client.store.watch(range, options)
  }

  /** @deprecated Use `StoreClient.watch`. */
  watcher(range: KeyRange, filter: WatchFilter, from: Revision): Watching {
    return this.#client.connection.watcher(range, filter, from)
  }

  /** @deprecated Use `transferLeadership`. */
  async handOver(to: NodeId): Promise<boolean> {
    return (await this.#client.store.transferLeadership(to)).type === 'ok'
  }

  /** @deprecated Use `StoreClient.try.operate(op, { from })`. */
  operate<Op extends o.StoreOp>(
    op: Op,
    from?: ReadFrom,
  ): Promise<StoreOutcome<o.AnswerTo[Op['type']]>> {
    return this.#client.store.operate(op, { from })
  }
}
