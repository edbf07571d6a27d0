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

/** Holds a lock, and calls `held` once it has it. Resolves when the package says that the lock is lost. */
type UntilLost = (resource: string, held: () => Promise<unknown>) => Promise<unknown>

/** A client of some locks, with connections of its own. */
export interface LockClient {
  readonly acquire: Acquire
  /** Missing if the package does not extend its locks, and so never notices a loss. */
  readonly untilLost?: UntilLost
  close(): Promise<void>
}

type Open = (
  servers: readonly Redis[],
  ttlMs: number,
) => Omit<LockClient, 'close'> & Partial<LockClient>

/** The beta of `redlock` 5 and its fork have the same methods. */
function ofRedlock5(locks: Redlock5, ttlMs: number): ReturnType<Open> {
  return {
    acquire: async (resource) => {
      const lock = await locks.acquire([resource], ttlMs)
      return () => lock.release()
    },
    // The release of a lost lock rejects, after its retries.
    untilLost: (resource, held) =>
      new Promise((resolve, reject) => {
        const work = (signal: AbortSignal): Promise<unknown> =>
          Promise.all([once(signal, 'abort'), held()]).then(resolve)
        locks.using([resource], ttlMs, work).catch(reject)
      }),
  }
}

/** Our locks and popular packages, each set up as its documentation says. */
const packages: Readonly<Record<string, Open>> = {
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
      untilLost: (resource, held) =>
        locks.using(resource, { ttlMs }, ({ signal }) =>
          Promise.all([once(signal, 'abort'), held()]),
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
      untilLost: (resource, held) =>
        new Promise((resolve, reject) => {
          mutexOf(resource, { lockTimeout, onLockLost: resolve }).acquire().then(held).catch(reject)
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
      untilLost: (resource, held) =>
        lockOf(resource).using((signal) => Promise.all([once(signal, 'abort'), held()])),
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
