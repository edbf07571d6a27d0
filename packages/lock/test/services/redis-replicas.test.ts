import type { RedisDriver } from '@lockstep/drivers'
import {
  hasServer,
  startTcpProxy,
  type RunningServer,
  startServer,
  type TcpProxy,
} from '@lockstep/servers'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import type { LockError } from '../../src/core/lock-error.ts'
import { RedisLockStore } from '../../src/redis/redis-lock-store.ts'
import { contend } from './contention.ts'
import { RealBench } from './real-bench.ts'
import { clientNames, Connections } from './redis-clients.ts'

describe.skipIf(!hasServer('redis')).each(clientNames)(
  'a Redis with a replica, by the client %s',
  (name) => {
    let connections: Connections
    let master: RunningServer
    let replica: RunningServer
    let way: TcpProxy

    const storeIn = ({ url }: RunningServer, replicasMin: number): RedisLockStore =>
      new RedisLockStore({ redis: connections.redis(url), replicasMin })
    const saying = (store: RedisLockStore, resource: string, holder: string): Promise<string> =>
      store.ask({ resource, holder, ttlMs: 600_000, holdersMax: 1 }, false).then(
        ({ is }) => is,
        ({ code }: LockError) => code,
      )
    const follow = async ({ url }: RunningServer, ...whom: string[]): Promise<unknown> =>
      (await connections.open(url)).command('REPLICAOF', ...whom)

    beforeEach(async () => {
      connections = new Connections(name)
      const settings = { appendonly: 'no', 'repl-diskless-sync': 'no' }
      ;[master, replica] = await Promise.all([
        startServer('redis', { settings }),
        startServer('redis', { settings }),
      ])
      way = await startTcpProxy(master.port)
      await follow(replica, master.host, String(way.port))
      const store = storeIn(master, 1)
      await expect.poll(() => saying(store, 'copied', 'a/1'), { timeout: 60_000 }).toBe('granted')
    })
    afterEach(async () => {
      await connections.close()
      await Promise.all([master.kill(), replica.kill(), way.close()])
      await Promise.all([master.stop(), replica.stop()])
    })

    test('gives a lock twice in a failover, unless the replica must have it', async () => {
      way.cut()
      expect(await saying(storeIn(master, 0), 'hasty', 'a/1')).toBe('granted')
      expect(await saying(storeIn(master, 1), 'careful', 'a/1')).toBe('unavailable')
      await master.kill()
      await follow(replica, 'NO', 'ONE')
      expect(await saying(storeIn(replica, 0), 'hasty', 'b/1')).toBe('granted')
      expect(await saying(storeIn(replica, 0), 'copied', 'b/1')).toBe('taken')
    })

    test('sells no seat twice while the master is killed, if the replica must have each lock', async () => {
      let hasFailedOver = false
      /** Follows the failover, as a client with Sentinel does. The new master has no replica to wait for. */
      const following = (): RedisDriver => {
        const [old, next] = [connections.redis(master.url), connections.redis(replica.url)]
        return {
          ...old,
          eval: (...script) => (hasFailedOver ? next : old).eval(...script),
          wait: async (...question) => (hasFailedOver ? 1 : old.wait(...question)),
          connection: () => hasFailedOver,
          subscribe: () => Promise.reject(new Error('the waiters poll')),
        }
      }
      const bench = new RealBench(() => new RedisLockStore({ redis: following(), replicasMin: 1 }))
      await contend(
        'seats',
        () => bench.client(),
        async ({ progress }) => {
          await progress()
          await master.kill()
          expect(await follow(replica, 'NO', 'ONE')).toBe('OK')
          hasFailedOver = true
        },
      )
      await bench.close()
    })
  },
)
