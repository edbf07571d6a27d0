import { promisify } from 'node:util'
import { type ZooKeeperClient, zooKeeperDriver } from '@lockstep/drivers'
import { systemClock } from '@lockstep/process'
import {
  hasServer,
  startTcpProxy,
  type RunningServer,
  type ServerKind,
  startServer,
  type TcpProxy,
} from '@lockstep/servers'
import { ACL, createClient as createZooKeeperClient, Id, Permission } from 'node-zookeeper-client'
import { createClient } from 'redis'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { IdError } from '../../../src/id-error.ts'
import { EtcdWorkerLeases } from '../../../src/worker/etcd-worker-leases.ts'
import { LeasedSnowflake } from '../../../src/worker/leased-snowflake.ts'
import { LeasedWorker } from '../../../src/worker/leased-worker.ts'
import { RedisWorkerLeases } from '../../../src/worker/redis-worker-leases.ts'
import { SqlWorkerLeases } from '../../../src/worker/sql-worker-leases.ts'
import type { LentWorker, WorkerLeases } from '../../../src/worker/worker-leases.ts'
import { ZooKeeperSessionLeases } from '../../../src/worker/zookeeper-session-leases.ts'
import { ZooKeeperWorkerLeases } from '../../../src/worker/zookeeper-worker-leases.ts'
import { registriesHold } from '../../worker/registry-suite.ts'
import { expires, leasesHold, type OpenLeases } from '../../worker/suite.ts'
import { ofServer, type Served } from '../databases.ts'
import { ignoresSessionSettings } from '../session-settings.ts'

const leaseMs = 500
let opened = 0

for (const kind of ['postgres', 'mariadb'] as const) {
  describe.skipIf(!hasServer(kind))(`worker ids from ${kind}`, () => {
    const served = ofServer(kind)
    const open: OpenLeases = async (workers) => {
      const { database } = served
      const leases = new SqlWorkerLeases({ database, table: `w${++opened}`, workers, leaseMs })
      await leases.create()
      return leases
    }
    leasesHold(open)
    expires(open)
    survivesRestarts(served, open)
    registriesHold(() => served.database)
    if (kind === 'mariadb') ignoresSessionSettings(served)
  })
}

describe.skipIf(!hasServer('redis'))('worker ids from redis', () => {
  const served = serverOf('redis')
  const redis = connectedTo(async () => {
    const client = createClient({ url: served.server.url })
    client.on('error', () => {})
    await client.connect()
    return { it: client, close: () => client.destroy() }
  })
  const open: OpenLeases = async (workers) => {
    const options = {
      redis: redis.it,
      prefix: `w${++opened}`,
      workers,
      leaseMs,
      quarantineMs: leaseMs,
    }
    // This server is new, so it lends nothing during the quarantine.
    const worker = await LeasedWorker.open({ leases: new RedisWorkerLeases(options) })
    await worker.close()
    return new RedisWorkerLeases(options)
  }
  leasesHold(open)
  expires(open)
  survivesRestarts(served, open)

  test('a lease that Redis lost stays with its holder and is not lent to another', async () => {
    const leases = await open(1)
    const held = (await leases.lend()) as LentWorker
    await restartKilled(served)
    await expect.poll(() => redis.it.flushAll()).toBe('OK')
    await expect(leases.lend()).rejects.toMatchObject({
      code: 'unavailable',
      retryAfterMs: expect.any(Number),
    })
    expect(await held.renew()).toBe(true)
    const lend = async (): Promise<LentWorker | undefined> => leases.lend()
    await held.mark.save(7)
    await expect.poll(() => held.renew().then(lend), { interval: 50 }).toBeUndefined()
    await held.release()
    expect((await leases.lend())?.workerId).toBe(held.workerId)
  })
})

describe.skipIf(!hasServer('etcd'))('worker ids from etcd', () => {
  const served = serverOf('etcd')
  const open: OpenLeases = async (workers) => {
    const etcd = served.server.url
    return new EtcdWorkerLeases({ etcd, prefix: `w${++opened}`, workers, leaseMs })
  }
  leasesHold(open)
  expires(open)
  survivesRestarts(served, open)

  test('the error for a missing etcd names it', async () => {
    const leases = new EtcdWorkerLeases({ etcd: () => Promise.reject(new Error('refused')) })
    await expect(leases.lend()).rejects.toMatchObject({ code: 'unavailable' })
  })
})

describe.skipIf(!hasServer('zookeeper'))('worker ids from zookeeper', () => {
  const served = serverOf('zookeeper')
  let shield: TcpProxy
  const zooKeeper = connectedTo(async () => {
    shield = await startTcpProxy(served.server.port)
    return connectedZooKeeper(`127.0.0.1:${shield.port}`)
  })
  afterAll(() => shield.close())
  const at = (path: string, workers: number, nodes = zooKeeper.it): WorkerLeases =>
    new ZooKeeperWorkerLeases({ zooKeeper: nodes, path, workers })
  const open: OpenLeases = async (workers) => at(`/w/${++opened}`, workers)
  leasesHold(open)
  survivesRestarts(served, open, async () => {
    shield.cut()
    await restartKilled(served)
    shield.heal()
  })

  /** Takes a worker id as release a68699f5 does. */
  async function lentByRelease(path: string, workers: number): Promise<number> {
    const nodes = zooKeeperDriver(zooKeeper.it)
    const numberOf = (name: string) => Number(name.slice(-10))
    for (;;) {
      const own = await nodes.createEphemeralSequential(`${path}/leases/w-`)
      const [number, others] = [
        numberOf(own),
        (await nodes.children(`${path}/leases`)).map(numberOf),
      ]
      if (!others.some((other) => other < number && other % workers === number % workers))
        return number % workers
      await nodes.remove(own)
    }
  }

  async function skipTo(path: string, number: number): Promise<void> {
    const nodes = zooKeeperDriver(zooKeeper.it)
    await nodes.ensure(`${path}/leases`)
    for (let last = -1; last < number - 1;) {
      const own = await nodes.createEphemeralSequential(`${path}/leases/w-`)
      await nodes.remove(own)
      last = Number(own.slice(-10))
    }
  }

  test('a generator with sessions of its own goes on after its session has expired', async () => {
    const way = await startTcpProxy(served.server.port)
    const connect = () =>
      createZooKeeperClient(`127.0.0.1:${way.port}`, { sessionTimeout: 4_000, spinDelay: 200 })
    const leases = new ZooKeeperSessionLeases({ connect, path: `/w/${++opened}` })
    const ids = await LeasedSnowflake.open({ leases })
    const first = await ids.next()
    way.cut()
    await expect.poll(() => ids.workerId, { timeout: 60_000 }).toBeUndefined()
    way.heal()
    await expect.poll(() => ids.workerId, { timeout: 60_000 }).toBeDefined()
    expect(await ids.next()).not.toBe(first)
    await ids.close()
    await way.close()
  })

  test('the id of an earlier release with fewer workers is not lent again', async () => {
    const path = `/w/${++opened}`
    await skipTo(path, 5)
    const old = await lentByRelease(path, 4)
    await skipTo(path, 9)
    expect((await at(path, 16).lend(4))?.workerId).not.toBe(old)
  })

  test('an earlier release sees the id of a holder whose layout has few workers', async () => {
    const path = `/w/${++opened}`
    await skipTo(path, 5)
    const held = (await at(path, 16).lend(4)) as LentWorker
    await skipTo(path, 16 + held.workerId)
    expect(await lentByRelease(path, 16)).not.toBe(held.workerId)
    await held.release()
    expect(await zooKeeperDriver(zooKeeper.it).children(`${path}/leases`)).toHaveLength(1)
  })

  test('it is enough to be allowed to write below leases and marks', async () => {
    const path = `/w/${++opened}`
    const client = zooKeeper.it as ReturnType<typeof createZooKeeperClient>
    const onlyRead = (node: string) =>
      promisify(client.setACL.bind(client))(node, [new ACL(Permission.READ, Id.ANYONE_ID_UNSAFE)])
    for (const name of ['leases', 'marks']) await zooKeeperDriver(client).ensure(`${path}/${name}`)
    await onlyRead(path)
    await (await LeasedSnowflake.open({ leases: at(path, 4) })).close()
    await onlyRead(`${path}/leases`)
    await expect(at(path, 4).lend()).rejects.toMatchObject({ kind: 'invalid' })
  })

  test.concurrent('a holder keeps its id although a new connection is never answered', async () => {
    const proxy = await startTcpProxy(served.server.port)
    const client = await connectedZooKeeper(`127.0.0.1:${proxy.port}`, 16_000)
    const held = (await at(`/w/${++opened}`, 1, client.it).lend()) as LentWorker
    proxy.cut()
    proxy.ignoreNext()
    proxy.heal()
    await expect(held.renew()).rejects.toMatchObject({ code: 'unavailable' })
    expect(await held.renew()).toBe(true)
    client.close()
    await proxy.close()
  })

  test.concurrent('an id ends with the session of its holder, which has stopped before', async () => {
    const path = `/w/${++opened}`
    const proxy = await startTcpProxy(served.server.port)
    const client = await connectedZooKeeper(`127.0.0.1:${proxy.port}`, 4_000)
    const first = await LeasedWorker.open({ leases: at(path, 1, client.it) })
    expect(await at(path, 1).lend()).toBeUndefined()
    proxy.cut()
    const again = async (): Promise<number | undefined> => (await at(path, 1).lend())?.workerId
    await vi.waitFor(async () => expect(await again()).toBe(first.workerId), 60_000)
    expect(first.heldUntilMs()).toBeLessThan(systemClock.elapsed())
    client.close()
    await proxy.close()
  })

  test.concurrent('who asks without a connection hears that the session has expired', async () => {
    const path = `/w/${++opened}`
    const proxy = await startTcpProxy(served.server.port)
    const client = await connectedZooKeeper(`127.0.0.1:${proxy.port}`, 4_000)
    const held = (await at(path, 1, client.it).lend()) as LentWorker
    proxy.cut()
    await expect(held.renew()).rejects.toMatchObject({ code: 'unavailable' })
    const renewed = held.renew()
    const saved = held.mark.save(1).catch((error: unknown) => error)
    const again = (): Promise<unknown> => at(path, 1).lend()
    await vi.waitFor(async () => expect(await again()).toBeDefined(), 60_000)
    proxy.heal()
    expect([await renewed, await held.renew()]).toEqual([false, false])
    expect(await saved).toMatchObject({ code: 'unavailable' })
    client.close()
    await proxy.close()
  })
})

/** Tests that a server still knows its leases after it was killed and restarted. */
function survivesRestarts(
  served: Pick<Served, 'server'>,
  open: OpenLeases,
  restart = () => restartKilled(served),
): void {
  test('a server still knows all holders after it was killed and restarted', async () => {
    const leases = await open(1)
    const held = (await leases.lend()) as LentWorker
    await restart()
    const renewed = (): Promise<boolean> => held.renew().catch(() => false)
    await expect.poll(renewed, { timeout: 60_000, interval: 10 }).toBe(true)
    // A new Redis server may have lost leases, so it says when it lends again.
    const another = await leases.lend().catch((error: unknown) => error)
    const isWaiting = another instanceof IdError && another.retryAfterMs !== undefined
    expect(isWaiting ? undefined : another).toBeUndefined()
    await held.release()
  })
}

async function restartKilled({ server }: Pick<Served, 'server'>): Promise<void> {
  await server.kill()
  await server.restart()
}

function serverOf(kind: ServerKind): Pick<Served, 'server'> {
  let server: RunningServer
  beforeAll(async () => {
    server = await startServer(kind)
  })
  afterAll(() => server.stop())
  return {
    get server() {
      return server
    },
  }
}

interface Connected<T> {
  readonly it: T
  close(): void
}

function connectedTo<T>(connecting: () => Promise<Connected<T>>): { readonly it: T } {
  let connected: Connected<T>
  beforeAll(async () => {
    connected = await connecting()
  })
  afterAll(() => connected.close())
  return {
    get it() {
      return connected.it
    },
  }
}

async function connectedZooKeeper(
  url: string,
  sessionTimeout = 60_000,
): Promise<Connected<ZooKeeperClient>> {
  const client = createZooKeeperClient(url, { sessionTimeout })
  await new Promise<void>((resolve) => {
    client.once('connected', resolve)
    client.connect()
  })
  return { it: client, close: () => client.close() }
}
