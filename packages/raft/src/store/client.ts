import type { Milliseconds, NodeId, Port } from '@lockstep/process'
import type { CallOptions, ChangeOptions, ReadOptions } from '../core/client/call-options.ts'
import type { Configuration, MembershipChange } from '../core/configuration.ts'
import { orThrow, RaftError } from '../core/client/raft-error.ts'
import type { TextOrBytes } from './client/bytes.ts'
import { type StoreClientOptions, StoreConnection } from './client/connection.ts'
import { KeptLease, type LeaseOptions } from './client/kept-lease.ts'
import { type Grant, type GrantOptions, TryStoreClient } from './client/try-client.ts'
import type { WatchOptions } from './client/watch-poller.ts'
import type { KeyValue, Revision } from './key-value.ts'
import type {
  AnswerTo,
  DeleteOptions,
  DeleteRangeResult,
  PutOptions,
  PutResult,
  RangeOptions,
  RangeResult,
  StoreOp,
  TimeToLive,
  TxnOp,
  TxnResult,
} from './operation.ts'
import type { KeyRange } from './range.ts'
import type { WatchEvent } from './watch-event.ts'

/** The next events of a watch; none in a progress notification. */
export interface WatchBatch {
  /** All events up to this revision were delivered. */
  readonly revision: Revision
  readonly events: readonly WatchEvent[]
}

/**
 * A client of the replicated store. It finds the leader, and retries an operation until its outcome is known.
 * Every operation is applied once (see `RaftClient`). A call that does not succeed rejects with a
 * `RaftError`.
 */
export class StoreClient {
  /** The same calls, returning outcomes instead of rejecting. */
  readonly try: TryStoreClient

  constructor(port: Port, options: StoreClientOptions)
  /** The client whose `try` is `calls`. */
  constructor(calls: TryStoreClient)
  constructor(...given: [Port, StoreClientOptions] | [TryStoreClient]) {
    this.try = given.length === 1 ? given[0] : new TryStoreClient(new StoreConnection(...given))
  }

  /**
   * A client that sees only the keys with a prefix, and sees them without it. It shares the session
   * of this client. Revisions, leases and members still belong to the whole store.
   *
   * @throws {InvalidOptionError} if the prefix is empty.
   */
  namespace(prefix: string): StoreClient {
    return new StoreClient(this.try.namespace(prefix))
  }

  /**
   * The value of a key, `null` when the key is missing. The leader serves a linearizable read, unless `from`
   * allows another node.
   */
  async get(key: string, options?: ReadOptions): Promise<string | null> {
    return orThrow(await this.try.get(key, options))
  }

  /** The value of a key that was written as bytes, `null` when the key is missing. */
  async getBytes(key: string, options?: ReadOptions): Promise<Uint8Array | null> {
    return orThrow(await this.try.getBytes(key, options))
  }

  /** Writes a key, and detaches it from its lease. */
  put(key: string, value: TextOrBytes): Promise<undefined>
  /** Writes a key with options. The result includes the revision. */
  put(
    key: string,
    value: TextOrBytes | undefined,
    options: PutOptions & CallOptions,
  ): Promise<PutResult>
  async put(
    key: string,
    value: TextOrBytes | undefined,
    options?: PutOptions & CallOptions,
  ): Promise<PutResult | undefined> {
    if (options === undefined) return orThrow(await this.try.put(key, value as TextOrBytes))
    return orThrow(await this.try.put(key, value, options))
  }

  /** Removes a key. Returns whether it was there. */
  async delete(key: string, options?: CallOptions): Promise<boolean> {
    return orThrow(await this.try.delete(key, options))
  }

  /** Removes the keys of a range, in one revision. */
  async deleteRange(
    range: KeyRange,
    options?: DeleteOptions & CallOptions,
  ): Promise<DeleteRangeResult> {
    return orThrow(await this.try.deleteRange(range, options))
  }

  /**
   * Compare-and-swap: writes `to` if the key has the value `from`; `null` means a missing key. Returns
   * whether the store wrote `to`. A write detaches the key from its lease, as `put` does. To keep the lease,
   * use `txn` with `ignoreLease`.
   */
  async cas(
    key: string,
    from: TextOrBytes | null,
    to: TextOrBytes,
    options?: CallOptions,
  ): Promise<boolean> {
    return orThrow(await this.try.cas(key, from, to, options))
  }

  /**
   * Atomically adds an integer (1 by default) to a counter, and returns the sum. A missing key counts as
   * zero. Concurrent callers never conflict.
   */
  async increment(key: string, by?: number, options?: CallOptions): Promise<number> {
    return orThrow(await this.try.increment(key, by, options))
  }

  /** Reads the keys of a range, now or at a past revision. */
  async range(range: KeyRange, options?: RangeOptions & ReadOptions): Promise<RangeResult> {
    return orThrow(await this.try.range(range, options))
  }

  /**
   * Reads the keys of a range in pages, all of one revision. So a range can be larger than the memory of the
   * reader. `timeoutMs` applies to each page.
   */
  async *parts(
    range: KeyRange,
    options: Pick<RangeOptions, 'revision'> & CallOptions = {},
  ): AsyncGenerator<RangeResult, void, undefined> {
    for await (const part of this.try.parts(range, options)) yield orThrow(part)
  }

  /** The key with its revisions and its lease, `null` when it is missing. */
  async keyValue(key: string, options?: ReadOptions): Promise<KeyValue | null> {
    return orThrow(await this.try.keyValue(key, options))
  }

  /** Evaluates the comparisons, then atomically runs the `success` or the `failure` branch. */
  async txn(txn: Partial<Omit<TxnOp, 'type'>>, options?: CallOptions): Promise<TxnResult> {
    return orThrow(await this.try.txn(txn, options))
  }

  /** Removes the history before a revision. */
  async compact(revision: Revision, options?: CallOptions): Promise<undefined> {
    return orThrow(await this.try.compact(revision, options))
  }

  /** Grants a lease. Its TTL is at least the cluster's minimum. */
  async grant(ttlMs: Milliseconds, options?: GrantOptions): Promise<Grant> {
    return orThrow(await this.try.grant(ttlMs, options))
  }

  /** Grants a lease with automatic keep-alive. Its keys are deleted once it has not been renewed for `ttlMs`. */
  lease(ttlMs: Milliseconds, options: LeaseOptions = {}): Promise<KeptLease> {
    return KeptLease.grant(this.try, ttlMs, options)
  }

  /** Revokes a lease and removes its keys. */
  async revoke(lease: number, options?: CallOptions): Promise<undefined> {
    return orThrow(await this.try.revoke(lease, options))
  }

  /** Renews a lease. Returns its TTL; 0 if there is no such lease. */
  async keepAlive(lease: number, options?: CallOptions): Promise<Milliseconds> {
    return orThrow(await this.try.keepAlive(lease, options))
  }

  /** The remaining time of a lease, with its keys if `keys` is set. */
  async timeToLive(
    lease: number,
    options?: { readonly keys?: boolean } & CallOptions,
  ): Promise<TimeToLive> {
    return orThrow(await this.try.timeToLive(lease, options))
  }

  /** The ids of all leases. */
  async leases(options?: CallOptions): Promise<readonly number[]> {
    return orThrow(await this.try.leases(options))
  }

  /** Runs an operation that is given as data. */
  async operate<Op extends StoreOp>(op: Op, options?: ReadOptions): Promise<AnswerTo[Op['type']]> {
    return orThrow(await this.try.operate(op, options))
  }

  /**
   * Watches the keys of a range. The events come in whole revisions, in order, each exactly once, even if
   * nodes crash. The watch ends when its consumer stops iterating, when it is aborted, or when the client is
   * closed.
   *
   * @throws `RaftError` with code `compacted` if the next events are gone, and `refused` if no node can serve
   * it.
   */
  async *watch(
    range: KeyRange,
    options?: WatchOptions,
  ): AsyncGenerator<WatchBatch, void, undefined> {
    for await (const response of this.try.watch(range, options)) {
      if (response.type === 'refused')
        throw new RaftError({ type: 'failed', code: response.type, text: response.text })
      if (response.type === 'compacted') {
        const text = `the events before revision ${response.compacted} were compacted: read the keys again, and watch from there`
        throw new RaftError({ type: 'failed', code: response.type, text })
      }
      yield {
        revision: response.revision,
        events: response.type === 'events' ? response.events : [],
      }
    }
  }

  /**
   * Asks the leader to transfer leadership to another voter. Resolves once the transfer has begun, which does not
   * mean that `to` will lead: the leader aborts the transfer after an election timeout.
   */
  async transferLeadership(to: NodeId, options?: CallOptions): Promise<void> {
    orThrow(await this.try.transferLeadership(to, options))
  }

  /** Applies all steps of a membership change together. Returns the committed configuration. */
  async changeMembership(
    change: MembershipChange,
    options?: ChangeOptions,
  ): Promise<Configuration> {
    return orThrow(await this.try.changeMembership(change, options))
  }

  /** The members of the cluster, according to its leader. */
  async members(options?: CallOptions): Promise<Configuration> {
    return orThrow(await this.try.members(options))
  }
}
