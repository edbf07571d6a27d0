/** Decorators of a cache. Each of them adds one thing, and leaves the rest to its delegate. */
import { type Clock, systemClock } from '@lockstep/process'
import { checkOptions, guarded } from '@lockstep/process/async'
import { parse, stringify } from 'devalue'
import type { Row } from '../data-source.ts'
import { KeyLocks, type WaitOptions, waitRules } from '../key-locks.ts'
import { SqlSessionError } from '../sql-session-error.ts'
import type { Cache, SharedCache } from './cache.ts'

/** Flushes the cache when the last flush is older than the interval. Each access checks; no timer runs. */
export function scheduledCache<V>(
  delegate: Cache<V>,
  flushIntervalMs: number,
  clock: Pick<Clock, 'elapsed'> = systemClock,
): Cache<V> {
  checkOptions({ flushIntervalMs }, { flushIntervalMs: waitRules.timeoutMs })
  let clearedAt = clock.elapsed()
  const clear = (): Promise<void> => {
    clearedAt = clock.elapsed()
    return delegate.clear()
  }
  const flushIfDue = async <R>(access: () => Promise<R>): Promise<R> => {
    if (clock.elapsed() - clearedAt <= flushIntervalMs) return access()
    const [, result] = await Promise.all([clear(), access()])
    return result
  }
  return {
    get: (key) => flushIfDue(() => delegate.get(key)),
    put: (key, value) => flushIfDue(() => delegate.put(key, value)),
    remove: (key) => flushIfDue(() => delegate.remove(key)),
    clear,
  }
}

/**
 * Stores values serialized, so each reader gets a copy of its own.
 *
 * `put` rejects with `not-serializable` for functions and for objects of unknown classes.
 */
export function serializedCache<V>(delegate: Cache<string>): Cache<V> {
  return {
    async get(key) {
      const text = await delegate.get(key)
      return text === undefined ? undefined : (parse(text) as V)
    },
    put: async (key, value) => delegate.put(key, serialize(value)),
    remove: (key) => delegate.remove(key),
    clear: () => delegate.clear(),
  }
}

function serialize(value: unknown): string {
  try {
    return stringify(value)
  } catch (cause) {
    const message = 'a row is not plain data; select its columns as text, or use a read-only cache'
    throw new SqlSessionError('not-serializable', message, { cause })
  }
}

/** A cache's request and hit counts. */
export interface CacheStatistics {
  readonly requests: number
  readonly hits: number
}

/** Counts requests and hits, and passes the totals to `log` after each request. */
export function loggingCache<V>(
  delegate: Cache<V>,
  log: (statistics: CacheStatistics) => void,
): Cache<V> {
  const report = guarded('log', log)
  let [requests, hits] = [0, 0]
  return {
    async get(key) {
      const value = await delegate.get(key)
      requests += 1
      if (value !== undefined) hits += 1
      report({ requests, hits })
      return value
    },
    put: (key, value) => delegate.put(key, value),
    remove: (key) => delegate.remove(key),
    clear: () => delegate.clear(),
  }
}

/**
 * Lets only one session query the database for a missing key. It is the outermost decorator.
 *
 * Other readers of the key wait until the transaction of that session ends, or reject with `timed-out`. A
 * reader that holds a connection or another key queries the database instead, because its wait could
 * deadlock.
 */
export function blockingCache(
  delegate: Cache<readonly Row[]>,
  options: WaitOptions = {},
): SharedCache {
  checkOptions(options, waitRules)
  const locks = new KeyLocks(options)
  return {
    async get(key, reader, { mayWait } = { mayWait: true }) {
      if (!mayWait && locks.isHeld(key)) return delegate.get(key)
      await locks.acquire(key, reader)
      let isMiss = false
      try {
        const rows = await delegate.get(key)
        isMiss = rows === undefined
        return rows
      } finally {
        if (!isMiss) locks.release(key, reader)
      }
    },
    put: (key, rows) => delegate.put(key, rows),
    clear: () => delegate.clear(),
    release: (key, reader) => locks.release(key, reader),
  }
}
