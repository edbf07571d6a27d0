import { once } from 'node:events'
import { redisLocks, redlockLocks } from '@lockstep/lock'
import { Redlock as SesameRedlock } from '@sesamecare-oss/redlock'
import { Redis } from 'ioredis'
import { type LockOptions, Mutex, RedlockMutex } from 'redis-semaphore'
import Redlock from 'redlock'
import Redlock5 from 'redlock-5'
import { createLock, createRedlock, IoredisAdapter } from 'redlock-universal'

/**
 * Waits for a lock as long as the package does by default. Resolves with the function that releases
 * the lock.
 */
type Acquire = (resource: string) => Promise<() => Promise<unknown>>

/** Acquires a lock and calls `onAcquired`. Resolves when the package reports the lock as lost. */
type UntilLost = (resource: string, onAcquired: () => Promise<unknown>) => Promise<unknown>

/** A client of some locks, with connections of its own. */
export interface LockClient {
  readonly acquire: Acquire
  /** Missing if the package does not extend its locks, and so never notices a loss. */
  readonly untilLost?: UntilLost
  close(): Promise<void>
}

type ClientFactory = (
  servers: readonly Redis[],
  ttlMs: number,
) => Omit<LockClient, 'close'> & Partial<LockClient>

/** Adapts the beta of `redlock` 5 or its fork, which have the same methods. */
function ofRedlock5(locks: Redlock5, ttlMs: number): ReturnType<ClientFactory> {
  return {
    acquire: async (resource) => {
      const lock = await locks.acquire([resource], ttlMs)
      return () => lock.release()
    },
    // The release of a lost lock rejects, after its retries.
    untilLost: (resource, onAcquired) =>
      new Promise((resolve, reject) => {
        const work = (signal: AbortSignal): Promise<unknown> =>
          Promise.all([once(signal, 'abort'), onAcquired()]).then(resolve)
        locks.using([resource], ttlMs, work).catch(reject)
      }),
  }
}

/** Our locks and popular packages, each set up as its documentation says. */
const packages: Readonly<Record<string, ClientFactory>> = {
  Lockstep: (masters, ttlMs) => {
    const [redis] = masters
    const answerMs = ttlMs
    const locks =
      masters.length === 1 && redis !== undefined
        ? redisLocks({ redis, answerMs })
        : redlockLocks({ masters, answerMs, ttlMsMax: ttlMs })
    return {
      acquire: async (resource) => {
        const lock = await locks.acquire(resource, { ttlMs, waitMs: 2 * ttlMs })
        return () => lock.release()
      },
      untilLost: (resource, onAcquired) =>
        locks.using(resource, { ttlMs }, ({ signal }) =>
          Promise.all([once(signal, 'abort'), onAcquired()]),
        ),
      close: () => locks.close(),
    }
  },
  redlock: (servers, ttlMs) => {
    const locks = new Redlock(servers)
    return {
      acquire: async (resource) => {
        const lock = await locks.lock(resource, ttlMs)
        return () => lock.unlock()
      },
    }
  },
  'redlock 5 beta': (servers, ttlMs) => ofRedlock5(new Redlock5(servers), ttlMs),
  '@sesamecare-oss/redlock': (servers, ttlMs) => ofRedlock5(new SesameRedlock([...servers]), ttlMs),
  'redis-semaphore': (servers, lockTimeout) => {
    const [redis] = servers
    const mutexOf = (resource: string, options: LockOptions): Mutex | RedlockMutex =>
      servers.length === 1 && redis !== undefined
        ? new Mutex(redis, resource, options)
        : new RedlockMutex([...servers], resource, options)
    return {
      acquire: async (resource) => {
        const mutex = mutexOf(resource, { lockTimeout })
        await mutex.acquire()
        return () => mutex.release()
      },
      untilLost: (resource, onAcquired) =>
        new Promise((resolve, reject) => {
          mutexOf(resource, { lockTimeout, onLockLost: resolve })
            .acquire()
            .then(onAcquired)
            .catch(reject)
        }),
    }
  },
  'redlock-universal': (servers, ttl) => {
    const adapters = servers.map((redis) => new IoredisAdapter(redis))
    const [adapter] = adapters
    const lockOf = (key: string) =>
      adapters.length === 1 && adapter !== undefined
        ? createLock({ key, ttl, adapter })
        : createRedlock({ key, ttl, adapters })
    return {
      acquire: async (resource) => {
        const lock = lockOf(resource)
        const handle = await lock.acquire()
        return () => lock.release(handle)
      },
      untilLost: (resource, onAcquired) =>
        lockOf(resource).using((signal) => Promise.all([once(signal, 'abort'), onAcquired()])),
    }
  },
}

/** The names of all packages. */
export const lockPackages: readonly string[] = Object.keys(packages)

/** Connects a new client to one Redis server, or to several independent ones. */
export function openLocks(name: string, urls: readonly string[], ttlMs: number): LockClient {
  const servers = urls.map((url) => new Redis(url).on('error', () => undefined))
  const client = packages[name]?.(servers, ttlMs)
  if (client === undefined) throw new Error(`there is no package '${name}'`)
  return {
    ...client,
    close: async () => {
      await client.close?.()
      for (const redis of servers) redis.disconnect()
    },
  }
}
