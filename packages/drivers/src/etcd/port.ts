import type { AbortSignal, Milliseconds } from '@lockstep/process'

/** Calls etcd's JSON gateway. `path` is for example `kv/range`. The body and the reply are JSON. */
export type EtcdCall = (path: string, body: object) => Promise<unknown>

/** The name of a key: bytes, or a string that is stored in UTF-8. */
export type EtcdKey = string | Uint8Array

/** A key that exists. */
export interface EtcdEntry {
  /** The rest of the key, after the requested prefix or key. */
  readonly suffix: string
  readonly value: string
  /** The revision that created the key. Every later key has a higher one. */
  readonly createRevision: number
}

/** A key and its new value. Without `lease`, the key lasts until it is removed. */
export interface EtcdPut {
  readonly key: EtcdKey
  readonly value: string
  readonly lease?: string
}

/**
 * The port to an etcd cluster. `etcdDriver` creates one from a URL. All reads are linearizable. A call that
 * rejects may or may not have taken effect.
 */
export interface EtcdDriver {
  /** Grants a lease. TTLs are whole seconds, and etcd raises very short ones. */
  grant(ttlMs: Milliseconds): Promise<{ readonly lease: string; readonly ttlMs: Milliseconds }>
  /** Renews a lease for its full TTL. Resolves with false if there is no such lease. */
  keepAlive(lease: string): Promise<boolean>
  /** Revokes a lease, which deletes its keys. */
  revoke(lease: string): Promise<void>
  get(key: EtcdKey): Promise<EtcdEntry | undefined>
  /** The keys that begin with a prefix, which must end in a slash. */
  list(prefix: EtcdKey): Promise<readonly EtcdEntry[]>
  /** Resolves with false if there is no such lease. */
  put(put: EtcdPut): Promise<boolean>
  /** In one transaction, writes if a key belongs to a lease, or without `lease` if that key does not exist. */
  putIf(guard: { readonly key: EtcdKey; readonly lease?: string }, put: EtcdPut): Promise<boolean>
  /** Writes the value of a key, which keeps its lease. Rejects if there is no such key. */
  write(key: EtcdKey, value: string): Promise<void>
  /** Resolves with whether the key was there. */
  remove(key: EtcdKey): Promise<boolean>
  /**
   * Resolves with the value of a key, or with `undefined` if there is none. Then calls `changed` once when
   * the key was written or removed, and possibly spuriously. The signal ends the watch. If it is aborted
   * already, the call only reads.
   */
  watch(key: EtcdKey, changed: () => void, signal: AbortSignal): Promise<string | undefined>
}
