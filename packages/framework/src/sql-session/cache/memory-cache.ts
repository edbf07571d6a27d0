import { checkOptions, option } from '@lockstep/process/async'
import type { Row } from '../data-source.ts'
import { type WaitOptions, waitRules } from '../key-locks.ts'
import { type Cache, perpetualCache, type SharedCache } from './cache.ts'
import {
  blockingCache,
  type CacheStatistics,
  loggingCache,
  scheduledCache,
  serializedCache,
} from './decorators.ts'
import { fifoCache, lruCache, weakCache } from './eviction.ts'

/** The attributes of `<cache/>` in MyBatis. */
export interface MemoryCacheOptions extends WaitOptions {
  /** `lru` by default. */
  readonly eviction?: 'lru' | 'fifo' | 'weak'
  /** The maximum number of results. 1,024 by default, and 256 for `weak`. */
  readonly sizeMax?: number
  /** The cache is flushed after this time. Never by default. */
  readonly flushIntervalMs?: number
  /** Whether all sessions share the same rows. By default each reader gets a copy. */
  readonly isReadOnly?: boolean
  /** Whether sessions wait for the first session that misses a key. False by default. */
  readonly isBlocking?: boolean
  /** Is called with the statistics after each request. */
  readonly log?: (statistics: CacheStatistics) => void
}

/**
 * Creates a second-level cache in memory. The decorators have the order of MyBatis's `CacheBuilder`.
 *
 * ```text
 * blocking ▶ logging ▶ serialized ▶ scheduled ▶ LRU, FIFO or weak ▶ perpetual
 * ```
 */
export function memoryCache(options: MemoryCacheOptions = {}): SharedCache {
  checkOptions(options, {
    ...waitRules,
    eviction: option.oneOf('lru', 'fifo', 'weak'),
    sizeMax: option.count({
      min: options.eviction === 'weak' ? 0 : 1,
      max: Number.POSITIVE_INFINITY,
    }),
    flushIntervalMs: waitRules.timeoutMs,
    isReadOnly: option.flag,
    isBlocking: option.flag,
    log: option.callback,
  })
  const { isReadOnly = false, isBlocking = false, log } = options
  const rows: Cache<readonly Row[]> = isReadOnly
    ? expiring(options)
    : serializedCache(expiring(options))
  const logged = log === undefined ? rows : loggingCache(rows, log)
  return isBlocking ? blockingCache(logged, options) : logged
}

function expiring<V>({ eviction, sizeMax, flushIntervalMs, clock }: MemoryCacheOptions): Cache<V> {
  const bounded =
    eviction === 'weak'
      ? weakCache<V>(perpetualCache(), sizeMax ?? 256)
      : (eviction === 'fifo' ? fifoCache : lruCache)(perpetualCache<V>(), sizeMax ?? 1_024)
  return flushIntervalMs === undefined ? bounded : scheduledCache(bounded, flushIntervalMs, clock)
}
