import type { AbortSignal, Milliseconds } from '@lockstep/process'

/** A key of a store with leases. */
export interface LeasedKey {
  readonly key: string
  /** The revision of the store that created the key. Every later key has a higher one. */
  readonly createRevision: number
}

/**
 * The operations of a replicated store with leases, such as etcd. All of them go through its quorum.
 *
 * A function that rejects may or may not have taken effect.
 */
export interface LeasedKeys<Lease> {
  /** Grants a lease, possibly with a longer TTL than requested. */
  grant(ttlMs: Milliseconds): Promise<{ readonly lease: Lease; readonly ttlMs: Milliseconds }>
  /** Renews a lease for its full TTL. Resolves with false if there is no such lease. */
  keepAlive(lease: Lease): Promise<boolean>
  /** Revokes a lease, which deletes its keys. */
  revoke(lease: Lease): Promise<void>
  /** Creates a key without a value. Resolves with false if there is no such lease. */
  create(key: string, lease: Lease): Promise<boolean>
  /** The keys that begin with a prefix, in any order. */
  list(prefix: string): Promise<readonly LeasedKey[]>
  find(key: string): Promise<LeasedKey | undefined>
  /** Resolves with whether the key was there. */
  remove(key: string): Promise<boolean>
  /** Writes the value of a key, which keeps its lease. Rejects if there is no such key. */
  write(key: string, value: string): Promise<void>
  /**
   * Calls `changed` once when the key was written or has disappeared, and possibly spuriously. Resolves with
   * its value, or with `undefined` if the key is gone. The signal ends the watch. If it is aborted already,
   * the call only reads.
   */
  watch(key: string, changed: () => void, signal: AbortSignal): Promise<string | undefined>
}
