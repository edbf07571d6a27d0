import { type RedisDriver, redisDriver } from '@lockstep/drivers'
import { freePorts, hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { Cluster } from 'ioredis'
import { createCluster } from 'redis'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { RedisLockStore } from '../../src/redis/redis-lock-store.ts'
import { locksHold, sharedLocksHold } from '../lock-suite.ts'
import { RealBench } from './real-bench.ts'
import { clientNames, type ClientName, Connections } from './redis-clients.ts'

const slots = [
  ['0', '5460'],
  ['5461', '10922'],
  ['10923', '16383'],
]

describe.skipIf(!hasServer('redis'))('locks in a Redis Cluster of three masters', () => {
  const admins = new Connections('ioredis')
  const servers: RunningServer[] = []
  let ioRedis: Cluster
  let nodeRedis: ReturnType<typeof createCluster>
  const connect: Record<ClientName, () => RedisDriver> = {
    ioredis: () => redisDriver(ioRedis),
    'node-redis': () => redisDriver(nodeRedis),
  }
  let clients = 0
  // Both client libraries work on the same locks, in turns.
  const bench = new RealBench(
    () => new RedisLockStore({ redis: connect[clients++ % 2 === 0 ? 'ioredis' : 'node-redis']() }),
  )
  const askAll = (...words: string[]): Promise<unknown[]> =>
    Promise.all(servers.map(async ({ url }) => (await admins.open(url)).command(...words)))

  beforeAll(async () => {
    for (const range of slots) {
      const bus = String(await freePorts(1))
      const settings = { appendonly: 'no', 'cluster-enabled': 'yes', 'cluster-port': bus }
      const server = await startServer('redis', { settings })
      await (await admins.open(server.url)).command('CLUSTER', 'ADDSLOTSRANGE', ...range)
      await askAll('CLUSTER', 'MEET', server.host, String(server.port), bus)
      servers.push(server)
    }
    const ready = servers.map((): unknown => expect.stringContaining('cluster_state:ok'))
    await vi.waitFor(async () => expect(await askAll('CLUSTER', 'INFO')).toEqual(ready), {
      timeout: 60_000,
      interval: 250,
    })
    ioRedis = new Cluster(
      servers.map(({ host, port }) => ({ host, port })),
      { slotsRefreshTimeout: 60_000 },
    )
    nodeRedis = createCluster({ rootNodes: servers.map(({ url }) => ({ url })) })
    await Promise.all([nodeRedis.connect(), ioRedis.ping()])
  })
  afterAll(async () => {
    await bench.close()
    ioRedis.disconnect()
    nodeRedis.destroy()
    await admins.close()
    await Promise.all(servers.map((server) => server.stop()))
  })

  describe.concurrent('by both clients', () => {
    locksHold(() => bench)
    sharedLocksHold(() => bench)
  })

  test.each(clientNames)(
    '%s hears what any master publishes, and cannot wait for replicas',
    async (name) => {
      const redis = connect[name]()
      const heard: string[] = []
      await redis.subscribe(name, (text) => heard.push(text))
      await askAll('PUBLISH', name, 'turn')
      await expect.poll(() => heard, { timeout: 60_000 }).toHaveLength(servers.length)
      await redis.unsubscribe(name)
      expect(() => new RedisLockStore({ redis, replicasMin: 1 })).toThrow(
        'cannot wait for replicas',
      )
    },
  )
})
