/** A program that takes a lock, prints its token, and holds it until its input ends or it is killed. */
import { type Locks, postgresLocks, redisLocks, redlockLocks } from '@lockstep/lock'
import { etcdLocks, zooKeeperLocks } from '@lockstep/lock/node'

/** What the program reads from its argument. */
export interface HolderOrder {
  readonly kind: keyof typeof kinds
  readonly urls: readonly string[]
  readonly resource: string
  readonly ttlMs: number
}

const { kind, urls, resource, ttlMs } = JSON.parse(process.argv[2] ?? '') as HolderOrder
const url = urls.join()
const answerMs = 60_000

const kinds: Record<'redis' | 'redlock' | 'zookeeper' | 'etcd' | 'postgres', () => Promise<Locks>> =
  {
    redis: async () => {
      const { Redis } = await import('ioredis')
      return redisLocks({ redis: new Redis(url), answerMs })
    },
    redlock: async () => {
      const { Redis } = await import('ioredis')
      return redlockLocks({
        masters: urls.map((one) => new Redis(one)),
        answerMs,
      })
    },
    zookeeper: async () => {
      const { createClient } = await import('node-zookeeper-client')
      return zooKeeperLocks({
        connect: () => createClient(url, { sessionTimeout: ttlMs }),
        answerMs,
      })
    },
    etcd: async () => etcdLocks({ url, sessionMs: ttlMs, answerMs }),
    postgres: async () => {
      const { Client } = await import('pg')
      return postgresLocks({ connect: () => new Client({ connectionString: url }), answerMs })
    },
  }

process.stdin.on('end', () => process.exit()).resume()
const locks = await kinds[kind]()
const { token } = await locks.acquire(resource, { ttlMs })
process.stdout.write(`${token}\n`)
