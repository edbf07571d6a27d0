import { guarded } from '@lockstep/process/async'
import { attemptAll } from '../../ioc/attempts.ts'
import type { Row } from '../data-source.ts'
import { SqlSessionError } from '../sql-session-error.ts'
import type { SharedCache } from './cache.ts'

/** A transaction's buffered changes to one cache. */
interface PendingChanges {
  readonly results: Map<string, readonly Row[]>
  readonly misses: Set<string>
  clearsOnCommit: boolean
}

/** A process-wide logical clock that counts cache clears. */
let clearCount = 0
const clearedAt = new WeakMap<SharedCache, number>()

/**
 * The second-level caches as one transaction sees them. Other sessions see nothing before `commit`.
 *
 * MyBatis publishes every result at the commit, and so allows this:
 *
 * 1. Session a reads the price 5.
 * 2. Session b sets the price to 6, commits, and clears the cache.
 * 3. Session a commits, and publishes 5. From now on, all sessions read 5.
 *
 * Here a transaction publishes nothing to a cache that another one has cleared since its beginning.
 */
export class TransactionalCaches {
  readonly #begunAt = clearCount
  readonly #pending = new Map<SharedCache, PendingChanges>()
  /** Pristine copies of results, because the first-level cache returns objects that the caller may have mutated. */
  readonly #copies = new WeakMap<readonly Row[], readonly Row[]>()
  #hasMissed = false

  /** Reads a cache, unless this transaction has invalidated it. */
  async get(
    cache: SharedCache,
    key: string,
    hasConnection: boolean,
  ): Promise<readonly Row[] | undefined> {
    const { clearsOnCommit, misses } = this.#pendingFor(cache)
    if (clearsOnCommit) return undefined
    const rows = await cache.get(key, this, { mayWait: !hasConnection && !this.#hasMissed })
    if (rows !== undefined) return rows
    misses.add(key)
    this.#hasMissed = true
    return undefined
  }

  put(cache: SharedCache, key: string, rows: readonly Row[]): void {
    const copy = this.#copies.get(rows) ?? defensiveCopy(rows)
    this.#copies.set(rows, copy)
    this.#pendingFor(cache).results.set(key, copy)
  }

  clear(cache: SharedCache): void {
    const pending = this.#pendingFor(cache)
    pending.clearsOnCommit = true
    pending.results.clear()
  }

  /** Drops the results, because they may show rolled-back changes. Pending clears remain. */
  dropResults(): void {
    for (const { results } of this.#pending.values()) results.clear()
  }

  /** Clears and fills all caches, even if some of them fail. Returns their errors. */
  async commit(): Promise<readonly unknown[]> {
    const errors = await attemptAll(
      Array.from(
        this.#pending,
        ([cache, pending]) =>
          () =>
            this.#publish(cache, pending),
      ),
    )
    this.release()
    return errors
  }

  /** Unblocks the sessions that wait for a missed key. */
  release(): void {
    for (const [cache, { misses }] of this.#pending)
      for (const key of misses) cache.release?.(key, this)
  }

  /** Issues all calls synchronously, so no other session can clear the cache between the check and `put`. */
  async #publish(cache: SharedCache, { results, clearsOnCommit }: PendingChanges): Promise<void> {
    const isCurrent = (clearedAt.get(cache) ?? 0) <= this.#begunAt
    if (clearsOnCommit) clearedAt.set(cache, ++clearCount)
    await Promise.all([
      ...(clearsOnCommit ? [cache.clear()] : []),
      ...(isCurrent
        ? Array.from(results, ([key, rows]) => cache.put(key, rows).catch(skipUncacheable))
        : []),
    ])
  }

  #pendingFor(cache: SharedCache): PendingChanges {
    const pending = this.#pending.get(cache) ?? {
      results: new Map(),
      misses: new Set(),
      clearsOnCommit: false,
    }
    this.#pending.set(cache, pending)
    return pending
  }
}

const warnOnce = guarded('a second-level cache', (error: unknown) => {
  throw error
})

/** A result that a cache cannot copy is read from the database each time. No stale row can come of that. */
function skipUncacheable(error: unknown): void {
  if (!(error instanceof SqlSessionError && error.code === 'not-serializable')) throw error
  warnOnce(error)
}

/** Rows are frozen, but the caller can still change a date, bytes or a JSON column. */
function defensiveCopy(rows: readonly Row[]): readonly Row[] {
  const isMutable = (value: unknown): boolean => typeof value === 'object' && value !== null
  if (!rows.some((row) => Object.values(row).some(isMutable))) return rows
  return Object.freeze(rows.map((row) => Object.freeze(copyOf(row) as Row)))
}

/** An object of another class may have private fields, so it is shared. */
function copyOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(copyOf)
  if (value instanceof Date) return new Date(value)
  if (value instanceof Uint8Array) return Uint8Array.prototype.slice.call(value)
  if (Object.getPrototypeOf(value) !== Object.prototype) return value
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, copyOf(part)]))
}
