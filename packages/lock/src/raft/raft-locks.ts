import type { AbortSignal, Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { permanentFailure } from '../core/lock-error.ts'
import type { Locks } from '../core/locks.ts'
import { checkLockOptions } from '../core/options.ts'
import { type LeaseSettings, leasedKeySessions } from '../queue/leased-key-sessions.ts'
import type { LeasedKey, LeasedKeys } from '../queue/leased-keys.ts'
import { QueueLockStore } from '../queue/queue-lock-store.ts'
import { type ClientOptions, StoredLocks } from '../core/stored-locks.ts'

/** The outcome of a call to the store of `@lockstep/raft`. */
export type RaftOutcome<Value> =
  | { readonly type: 'ok'; readonly value: Value }
  | { readonly type: 'failed' | 'unknown'; readonly code: string; readonly text: string }

/** A key of the store with its value. */
export interface RaftKey extends LeasedKey {
  readonly value: string
}

/** The methods of `StoreClient.try` of `@lockstep/raft` that the locks use. */
export interface RaftStore {
  grant(
    ttlMs: Milliseconds,
  ): Promise<RaftOutcome<{ readonly lease: number; readonly ttlMs: Milliseconds }>>
  keepAlive(lease: number): Promise<RaftOutcome<Milliseconds>>
  revoke(lease: number): Promise<RaftOutcome<unknown>>
  put(
    key: string,
    value: string,
    options: { readonly lease: number } | { readonly ignoreLease: true },
  ): Promise<RaftOutcome<unknown>>
  range(range: {
    readonly key: string
    readonly end?: string
  }): Promise<RaftOutcome<{ readonly revision: number; readonly kvs: readonly RaftKey[] }>>
  delete(key: string): Promise<RaftOutcome<boolean>>
  watch(
    range: { readonly key: string },
    options: { readonly fromRevision: number; readonly signal: AbortSignal },
  ): AsyncIterable<unknown>
}

/** The options of locks in a store of `@lockstep/raft`. */
export interface RaftLocksOptions extends ClientOptions, LeaseSettings {
  /** A `StoreClient`. */
  readonly raft: { readonly try: RaftStore }
}

/**
 * Locks in the replicated store of `@lockstep/raft`. A majority of its nodes knows every lock.
 *
 * @example
 * const locks = raftLocks({ raft: new StoreClient(connection, { nodes }) })
 * await locks.using('orders', {}, async (lock) => book(lock.token))
 */
export function raftLocks(options: RaftLocksOptions): Locks & AsyncDisposable {
  checkLockOptions<Pick<RaftLocksOptions, 'raft'>>(options, { raft: option.required(option.any) })
  const store = new QueueLockStore(leasedKeySessions(raftKeys(options.raft.try), options))
  return new StoredLocks({ ...options, store })
}

/** Adapts a Raft store to `LeasedKeys`. */
export function raftKeys(raft: RaftStore): LeasedKeys<number> {
  return {
    grant: async (ttlMs) => valueOf(await raft.grant(ttlMs)),
    keepAlive: async (lease) => valueOf(await raft.keepAlive(lease)) > 0,
    // If there is no such lease, its keys are gone as well.
    revoke: async (lease) => void (await raft.revoke(lease)),
    create: async (key, lease) => {
      const outcome = await raft.put(key, '', { lease })
      if (outcome.type === 'failed' && outcome.code === 'lease-not-found') return false
      valueOf(outcome)
      return true
    },
    // The end of all keys with this prefix: '0' is the character after '/'.
    list: async (prefix) =>
      valueOf(await raft.range({ key: prefix, end: `${prefix.slice(0, -1)}0` })).kvs,
    find: async (key) => valueOf(await raft.range({ key })).kvs[0],
    remove: async (key) => valueOf(await raft.delete(key)),
    write: async (key, value) => void valueOf(await raft.put(key, value, { ignoreLease: true })),
    watch: async (key, changed, signal) => {
      const { kvs, revision } = valueOf(await raft.range({ key }))
      if (kvs[0] === undefined) return undefined
      const from = { fromRevision: revision + 1, signal }
      if (!signal.aborted) void firstChange(raft, key, from).then(changed, changed)
      return kvs[0].value
    },
  }
}

/** Resolves when the key was written or removed, and also when the watch ends. */
async function firstChange(
  raft: RaftStore,
  key: string,
  options: { readonly fromRevision: number; readonly signal: AbortSignal },
): Promise<void> {
  for await (const _ of raft.watch({ key }, options)) return
}

function valueOf<Value>(outcome: RaftOutcome<Value>): Value {
  if (outcome.type === 'ok') return outcome.value
  const text = `the Raft store did not answer a lock request: ${outcome.text}`
  throw outcome.code === 'closed' ? permanentFailure(text) : new Error(text)
}
