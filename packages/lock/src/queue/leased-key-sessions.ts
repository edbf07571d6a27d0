import { type AbortSignal, Cancellation, type Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { ttlRule } from '../core/claim.ts'
import { checkLockOptions } from '../core/options.ts'
import type { LeasedKey, LeasedKeys } from './leased-keys.ts'
import { entryNameOf, entryOf, encodeName } from './names.ts'
import type { OpenQueueSession, QueueEntry, QueueSession } from './queue-session.ts'

/** The key prefix and lease TTL of locks in a store with leases. */
export interface LeaseSettings {
  /** The prefix of every key. `lockstep/locks` by default. */
  readonly prefix?: string
  /**
   * The lease TTL: a client's locks expire after this time without a keep-alive. From 100 ms to a day; 10 s
   * by default. The store can make it longer.
   */
  readonly sessionMs?: Milliseconds
}

/** Opens sessions as leases, one for all of a client's locks. Holders and waiters renew it, so it has no timer. */
export function leasedKeySessions<Lease>(
  keys: LeasedKeys<Lease>,
  settings: LeaseSettings,
): OpenQueueSession {
  checkLockOptions(settings, { prefix: option.text, sessionMs: ttlRule })
  const { prefix = 'lockstep/locks', sessionMs = 10_000 } = settings
  return async () => {
    const { lease, ttlMs } = await keys.grant(Math.round(sessionMs))
    return new LeaseSession(keys, lease, ttlMs, prefix)
  }
}

/** The queue formed by the keys with one prefix, oldest first. */
export function queueOfKeys(start: string, keys: readonly LeasedKey[]): readonly QueueEntry[] {
  return keys
    .toSorted((a, b) => a.createRevision - b.createRevision)
    .map(({ key }) => entryOf(key.slice(start.length), key))
}

/** A lease whose keys are the entries of queues. */
class LeaseSession<Lease> implements QueueSession {
  readonly ttlMs: Milliseconds
  readonly #keys: LeasedKeys<Lease>
  readonly #lease: Lease
  readonly #prefix: string
  readonly #end = new Cancellation()

  constructor(keys: LeasedKeys<Lease>, lease: Lease, ttlMs: Milliseconds, prefix: string) {
    this.#keys = keys
    this.#lease = lease
    this.ttlMs = ttlMs
    this.#prefix = prefix
  }

  get ended(): AbortSignal {
    return this.#end.signal
  }

  async keepAlive(): Promise<boolean> {
    return this.#endUnless(await this.#keys.keepAlive(this.#lease))
  }

  async enter(queue: string, entry: Omit<QueueEntry, 'id'>): Promise<boolean> {
    const key = this.#prefixOf(queue) + entryNameOf(entry)
    return this.#endUnless(await this.#keys.create(key, this.#lease))
  }

  async entries(queue: string): Promise<readonly QueueEntry[]> {
    const start = this.#prefixOf(queue)
    return queueOfKeys(start, await this.#keys.list(start))
  }

  async tokenOf({ id }: QueueEntry): Promise<number | undefined> {
    return (await this.#keys.find(id))?.createRevision
  }

  mark({ id }: QueueEntry, text: string): Promise<void> {
    return this.#keys.write(id, text)
  }

  watch({ id }: QueueEntry, changed: () => void, signal: AbortSignal): Promise<string | undefined> {
    return this.#keys.watch(id, changed, signal)
  }

  remove({ id }: QueueEntry): Promise<boolean> {
    return this.#keys.remove(id)
  }

  async close(): Promise<void> {
    this.#end.cancel()
    // If the store does not respond, the lease expires.
    await this.#keys.revoke(this.#lease).catch(() => undefined)
  }

  #prefixOf(queue: string): string {
    return `${this.#prefix}/${encodeName(queue)}/`
  }

  #endUnless(isThere: boolean): boolean {
    if (!isThere) this.#end.cancel()
    return isThere
  }
}
