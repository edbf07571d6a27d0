/** Holds the rows of the matrix of stores for Redis, etcd and ZooKeeper. */
import { DatabaseSync } from 'node:sqlite'
import { type RedisClient, redisDriver } from '@lockstep/drivers'
import { redisLocks, redlockLocks } from '@lockstep/lock'
import { etcdLocks, zooKeeperLocks } from '@lockstep/lock/node'
import { hasServer, type RunningServer, type ServerKind, startServer } from '@lockstep/servers'
import { warnings } from '@lockstep/testing/warnings'
import { Redis } from 'ioredis'
import { createClient as createZooKeeperClient } from 'node-zookeeper-client'
import { createClientPool } from 'redis'
import { describe, expect, onTestFinished, test } from 'vitest'
import {
  EtcdWorkerLeases,
  RedisCounter,
  RedisSequence,
  RedisWorkerLeases,
  SqlRedisFloor,
  ZooKeeperWorkerLeases,
} from '../../../src/index.ts'
import { adopt } from '../../../src/redis/scripts.ts'
import { type Connection, crossed, type Store } from './crossing.ts'
import { promised, settingsOf } from './matrix.ts'
import { leased, strict, token } from './stores.ts'

async function started(kind: ServerKind, settings: Record<string, string> = {}) {
  const server = await startServer(kind, { settings })
  onTestFinished(() => server.stop())
  return { server, crash: () => server.kill().then(() => server.restart()) }
}

function ioredisAt({ url }: RunningServer): Redis {
  const client = new Redis(url).on('error', () => {})
  onTestFinished(() => client.disconnect())
  return client
}

async function newFloor(): Promise<SqlRedisFloor> {
  const floor = new SqlRedisFloor({ database: new DatabaseSync(':memory:') })
  await floor.create()
  return floor
}

/** Uses Redis as a cache, for three times as much as it can hold. */
async function overfill(cache: Redis): Promise<void> {
  const page = 'x'.repeat(20_000)
  for (let at = 0; at < 600; at++) await cache.set(`page:${at}`, page, 'EX', 3_600).catch(() => {})
  await cache.del('page:', ...(await cache.keys('page:*')))
}

describe.skipIf(!hasServer('redis'))('Redis', () => {
  test.for(settingsOf('Redis'))('with %s does what the matrix says', async (setting) => {
    const [name = '', value = ''] = setting.split(' ')
    const { server, crash } = await started('redis', { maxmemory: '4mb', [name]: value })
    const floor = await newFloor()
    const stores: Record<string, Store<RedisClient>> = {
      RedisCounter: async (redis) => ({
        value: await new RedisCounter({ ...strict, redis, key: 'orders' }).next(),
      }),
      RedisSequence: async (redis) => ({
        value: await new RedisSequence({ redis, floor, name: 'orders' }).next(),
      }),
      RedisWorkerLeases: (redis) =>
        leased(new RedisWorkerLeases({ ...strict, redis, leaseMs: 300, quarantineMs: 300 })),
      redisLocks: (redis) => token(redisLocks({ ...strict, redis })),
      redlockLocks: (redis) =>
        token(redlockLocks({ ...strict, masters: [redis], prefix: 'red', ttlMsMax: 300 }), 300),
    }
    const connections: Record<string, Connection<RedisClient>> = {
      client: (work) => work(ioredisAt(server)),
      pool: async (work) => {
        const pool = createClientPool({ url: server.url }).on('error', () => {})
        onTestFinished(() => pool.destroy())
        await pool.connect()
        return work(pool)
      },
    }
    const faults = [() => overfill(ioredisAt(server)), crash]
    expect(await crossed({ stores, connections, faults }, setting)).toEqual(
      promised('Redis', setting),
    )
  })

  test('one option accepts the risk, and a lease notices a policy that has changed', async () => {
    const redis = ioredisAt((await started('redis', { maxmemory: '4mb' })).server)
    const leases = new RedisWorkerLeases({ ...strict, redis, leaseMs: 100, quarantineMs: 100 })
    await leased(leases)
    await redis.config('SET', 'maxmemory-policy', 'allkeys-lru')
    await expect(leases.lend()).rejects.toMatchObject({ code: 'invalid-option' })
    await leased(
      new RedisWorkerLeases({ redis, leaseMs: 100, quarantineMs: 100, checksServer: false }),
    )
    expect(await new RedisCounter({ redis, key: 'orders', checksServer: false }).next()).toBe(1n)
  })

  test('without the option every store serves, and each risk causes one warning', async () => {
    const settings = { appendonly: 'no', maxmemory: '4mb', 'maxmemory-policy': 'allkeys-lru' }
    const redis = ioredisAt((await started('redis', settings)).server)
    const heard = warnings()
    const next = () => new RedisCounter({ redis, key: 'orders' }).next()
    expect(await Promise.all([next(), next()])).toEqual([1n, 2n])
    await leased(new RedisWorkerLeases({ redis, leaseMs: 100, quarantineMs: 100 }))
    await token(redisLocks({ redis }))
    await redis.expire('orders', 3_600)
    expect([await next(), await next()]).toEqual([3n, 4n])
    expect(heard).toEqual([
      expect.stringMatching(/allkeys-lru.*appendonly no/),
      expect.stringContaining('TTL'),
    ])
    await expect(new RedisCounter({ ...strict, redis, key: 'other' }).next()).rejects.toMatchObject(
      { code: 'invalid-option' },
    )
  })

  test('a strict counter refuses a key that expires, and a pause of the syncs', async () => {
    const { server } = await started('redis')
    const next = (checksServer = true) =>
      new RedisCounter({ redis: ioredisAt(server), key: 'orders', checksServer }).next()
    const admin = ioredisAt(server)
    await admin.set('orders', 5, 'EX', 3_600)
    await expect(next()).rejects.toMatchObject({
      code: 'invalid-option',
      message: expect.stringContaining('TTL'),
    })
    await expect(next()).rejects.not.toThrow('2^63')
    expect(await next(false)).toBe(6n)
    await admin.persist('orders')
    expect(await next()).toBe(7n)
    await admin.config('SET', 'no-appendfsync-on-rewrite', 'yes')
    await expect(next()).rejects.toThrow('no-appendfsync-on-rewrite')
  })

  test('a strict counter counts on a server that hides its settings, and a store that needs them says so', async () => {
    const heard = warnings()
    const { server } = await started('redis')
    await ioredisAt(server).acl('SETUSER', 'default', '-info', '-config')
    const redis = new Redis(server.url, { enableReadyCheck: false })
    onTestFinished(() => redis.disconnect())
    const counter = new RedisCounter({ ...strict, redis, key: 'orders' })
    expect([await counter.next(), await counter.next()]).toEqual([1n, 2n])
    expect(heard).toEqual([expect.stringMatching(/maxmemory-policy is not.*appendfsync is not/)])
    // These two notice a restart by INFO, so they cannot work.
    const refusal = {
      kind: 'invalid',
      message: expect.stringMatching(/allow the Redis user.*INFO/),
    }
    await expect(new RedisWorkerLeases({ redis }).lend()).rejects.toMatchObject(refusal)
    const sequence = new RedisSequence({ redis, floor: await newFloor(), name: 'orders' })
    await expect(sequence.next()).rejects.toMatchObject(refusal)
    await redis.acl('SETUSER', 'default', 'resetkeys')
    await expect(counter.next()).rejects.toMatchObject(refusal)
  })

  test('after a loss of data, a short lease waits for a long one, whose layout comes back', async () => {
    const { server } = await started('redis')
    const redis = ioredisAt(server)
    // The ACL of an earlier release.
    const keys = ['until', 'holders', 'marks', 'server'].map((key) => `~{w}:${key}`)
    await redis.call('ACL', 'SETUSER', 'default', 'resetkeys', ...keys, '-hkeys')
    const store = (leaseMs: number) => new RedisWorkerLeases({ redis, prefix: 'w', leaseMs })
    const lentNow = async () => {
      await store(100)
        .lend()
        .catch(() => undefined)
      await redis.hset('{w}:server', 'since', 0)
      return (await store(3_600_000).lend())!
    }
    const held = await lentNow()
    await held.mark.layouts?.add('first')
    await redis.flushall()
    const refusal = await store(100)
      .lend()
      .catch((error: unknown) => error)
    expect(refusal).toMatchObject({ retryAfterMs: held.forMs })
    await held.mark.save(7)
    const other = await lentNow()
    expect([held.workerId, other.workerId]).toEqual([0, 1])
    expect(await other.mark.layouts?.list()).toEqual(['first'])
  })

  test('a script that comes again after an eviction does not set a counter back', async () => {
    const client = ioredisAt((await started('redis')).server)
    const sent: Parameters<RedisClient['eval']>[] = []
    const driver = redisDriver(client)
    const redis = {
      eval: (...call: Parameters<typeof driver.eval>) => (sent.push(call), driver.eval(...call)),
    }
    const floor = await newFloor()
    const next = () => new RedisSequence({ redis, floor, name: 'orders' }).next()
    const first = await next()
    await client.del(await client.keys('*'))
    await driver.eval(...sent.find(([script]) => script === adopt)!)
    expect(await next()).toBeGreaterThan(first)
  })
})

test.skipIf(!hasServer('etcd'))('etcd does what the matrix says', async () => {
  const { server, crash } = await started('etcd')
  const stores: Record<string, Store<string>> = {
    EtcdWorkerLeases: (etcd) => leased(new EtcdWorkerLeases({ etcd, leaseMs: 600_000 })),
    etcdLocks: (etcd) => token(etcdLocks({ etcd })),
  }
  const client: Connection<string> = (work) => work(server.url)
  expect(await crossed({ stores, connections: { client }, faults: [crash] }, 'default')).toEqual(
    promised('etcd', 'default'),
  )
})

test.skipIf(!hasServer('zookeeper'))('ZooKeeper does what the matrix says', async () => {
  const { server, crash } = await started('zookeeper')
  const connect = () =>
    createZooKeeperClient(`127.0.0.1:${server.port}`, { sessionTimeout: 40_000 })
  const stores: Record<string, Store<typeof connect>> = {
    ZooKeeperWorkerLeases: async (open) => {
      const zooKeeper = open()
      await new Promise<void>((resolve) => zooKeeper.once('connected', resolve).connect())
      onTestFinished(() => zooKeeper.close())
      return leased(new ZooKeeperWorkerLeases({ zooKeeper }))
    },
    zooKeeperLocks: (open) => token(zooKeeperLocks({ connect: open, answerMs: 60_000 })),
  }
  const client: Connection<typeof connect> = (work) => work(connect)
  expect(await crossed({ stores, connections: { client }, faults: [crash] }, 'default')).toEqual(
    promised('ZooKeeper', 'default'),
  )
})
