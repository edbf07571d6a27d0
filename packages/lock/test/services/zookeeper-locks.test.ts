import {
  hasServer,
  startTcpProxy,
  type RunningServer,
  startZooKeepers,
  type TcpProxy,
  zooKeeperLeader,
} from '@lockstep/servers'
import { promisify } from 'node:util'
import { openZooKeeperSession } from '@lockstep/drivers'
import { ACL, createClient, Id, Permission } from 'node-zookeeper-client'
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import type { LockStore } from '../../src/core/lock-store.ts'
import { zooKeeperLocks } from '../../src/node/index.ts'
import { zooKeeperSession } from '../../src/node/zookeeper-session.ts'
import { QueueLockStore } from '../../src/queue/queue-lock-store.ts'
import type { OpenQueueSession } from '../../src/queue/queue-session.ts'
import { treeQueues } from '../../src/zookeeper/tree-queues.ts'
import { forwarding } from '../forwarding.ts'
import { locksHold, sharedLocksHold, ttlMs } from '../lock-suite.ts'
import { contend } from './contention.ts'
import { locksOutliveHolders } from './crash-suite.ts'
import { RealBench } from './real-bench.ts'
import { locksExcludeReleased } from './released.ts'

const sessionsAt = (url: string, sessionTimeout: number): OpenQueueSession =>
  treeQueues(() => zooKeeperSession(createClient(url, { sessionTimeout, spinDelay: 200 })), {})

describe.skipIf(!hasServer('zookeeper'))('locks in an ensemble of ZooKeeper', () => {
  let servers: readonly RunningServer[]
  const ways: TcpProxy[] = []
  const bench = new RealBench((isSilent) =>
    isSilent
      ? vanishing()
      : new QueueLockStore(sessionsAt(servers.map(({ url }) => url).join(), 30_000)),
  )
  beforeAll(async () => {
    // No test cuts the power, and a busy disk would end the short sessions.
    const settings = { forceSync: 'no', maxClientCnxns: '0', initLimit: '600', syncLimit: '300' }
    servers = await startZooKeepers(3, { settings })
    // A new Java program is slow at its first requests.
    await contend(
      'warm',
      () => bench.client(),
      async () => undefined,
    )
  })
  afterAll(async () => {
    await bench.close()
    await Promise.all([
      ...ways.map((way) => way.close()),
      ...servers.map((server) => server.stop()),
    ])
  })

  async function newWay(): Promise<TcpProxy> {
    const way = await startTcpProxy((servers[0] as RunningServer).port)
    ways.push(way)
    return way
  }

  /** Waits for a leader. If ZooKeeper finds none, the error shows its logs. */
  function elected(): Promise<RunningServer> {
    const look = async (): Promise<RunningServer> => {
      const leader = await zooKeeperLeader(servers)
      if (leader !== undefined) return leader
      throw new Error(
        `ZooKeeper has no leader:\n${servers.map((one) => one.logTail()).join('\n\n')}`,
      )
    }
    return vi.waitFor(look, { timeout: 45_000, interval: 100 })
  }

  test("another program's sequential znode holds a lock only if it is ephemeral", async () => {
    const connect = () =>
      createClient((servers[0] as RunningServer).url, { sessionTimeout: 30_000 })
    const other = openZooKeeperSession(connect())
    const locks = zooKeeperLocks({ connect, path: '/stock' })
    onTestFinished(() => locks.close().finally(() => other.close()))
    await other.ensure('/stock/orders/order-0000000000')
    await locks.using('orders', { waitMs: 0 }, async () => undefined)
    await other.createEphemeralSequential('/stock/orders/lock-')
    expect(await locks.tryAcquire('orders')).toBeUndefined()
  })

  /** A store from which ZooKeeper hears nothing after its first question. */
  function vanishing(): LockStore {
    const way = newWay()
    const store = new QueueLockStore(async (signal) =>
      sessionsAt(`127.0.0.1:${(await way).port}`, ttlMs)(signal),
    )
    const cut = async (): Promise<void> => (await way).cut()
    const ask: LockStore['ask'] = async (claim, waits) => {
      const answer = await store.ask(claim, waits)
      await cut()
      return answer
    }
    // Whether the client has given up its session by now depends on the machine.
    return { ...forwarding(store), ask, extend: (claim) => store.extend(claim).catch(() => false) }
  }

  describe.concurrent('while all servers run', () => {
    test('a session begins although its first connection is never answered', async () => {
      const way = await newWay()
      way.ignoreNext()
      const session = await sessionsAt(
        `127.0.0.1:${way.port}`,
        16_000,
      )(new AbortController().signal)
      expect(await session.keepAlive()).toBe(true)
      await session.close()
      expect(session.ended.aborted).toBe(true)
    })

    test('locks that are closed while they connect refuse their callers', async () => {
      const locks = bench.client()
      const refused = locks.holderOf('closed').catch((error: unknown) => error)
      await locks.close()
      expect(await refused).toMatchObject({ code: 'unavailable' })
    })

    locksOutliveHolders(
      'zookeeper',
      () => servers,
      () => bench,
    )
    locksHold(() => bench)
    sharedLocksHold(() => bench)
    locksExcludeReleased(
      () => bench,
      async (resource) => {
        const session = openZooKeeperSession(clientAt(''))
        const parent = `/lockstep/locks/${resource}`
        await session.ensure(parent)
        const path = await session.createEphemeralSequential(`${parent}/1~web%2F1-`)
        const token = (await session.createdBy(path)) ?? 0
        const release = () => session.remove(path).finally(() => session.close())
        return (await session.children(parent)).length > 1 ? release() : { token, release }
      },
    )
  })

  const clients = []

  function clientAt(chroot: string, user?: string) {
    const client = createClient(`${servers[0]?.url}${chroot}`, { sessionTimeout: 30_000 })
    if (user !== undefined) client.addAuthInfo('digest', Buffer.from(`${user}:secret`))
    clients.push(client)
    return client
  }

  function locksAt(chroot: string, user?: string) {
    const acl = user === undefined ? undefined : [new ACL(Permission.ALL, new Id('auth', ''))]
    const locks = zooKeeperLocks({ connect: () => clientAt(chroot, user), answerMs: 60_000, acl })
    onTestFinished(() => locks.close())
    return locks
  }

  test('locks below a closed root keep others out by their ACL, and leave no parent', async () => {
    const admin = clientAt('')
    const session = openZooKeeperSession(admin)
    onTestFinished(() => session.close())
    await session.ensure('/closed/lockstep/locks')
    await promisify(admin.setACL.bind(admin))('/closed', [
      new ACL(Permission.READ, new Id('world', 'anyone')),
    ])
    const locks = locksAt('/closed', 'app')
    const lock = await locks.acquire('r')
    const stranger = locksAt('/closed').acquire('r', { waitMs: 3_600_000 })
    await expect(stranger).rejects.toMatchObject({
      kind: 'invalid',
      message: expect.stringContaining('NO_AUTH'),
    })
    const own = clients.at(-2)
    own.connectionManager.socket.destroy()
    await new Promise((resolve) => own.once('disconnected', resolve))
    await lock.extend()
    await lock.release()
    await locks.close()
    await expect
      .poll(() => session.children('/closed/lockstep/locks'), { timeout: 60_000 })
      .toEqual([])
  })

  test('a chroot that does not exist is named', async () => {
    await expect(locksAt('/missing').acquire('r')).rejects.toMatchObject({
      kind: 'invalid',
      message: expect.stringContaining('chroot'),
    })
  })

  test('tries and waits that give up leave one watcher', async () => {
    const client = clientAt('')
    await using standby = zooKeeperLocks({ connect: () => client, answerMs: 60_000 })
    await locksAt('').acquire('leader')
    const watchers = () =>
      Object.values(client.connectionManager.watcherManager.dataWatchers).flatMap((one) =>
        one.listeners('notification'),
      )
    await standby.tryAcquire('leader')
    expect(watchers()).toHaveLength(0)
    for (let i = 0; i < 3; i++)
      await standby.acquire('leader', { waitMs: 1 }).catch(() => undefined)
    expect(watchers()).toHaveLength(1)
  })

  test('no seat is sold twice while the leader is killed, and tokens go on in a later epoch', async () => {
    await bench.close()
    await contend(
      'leader',
      () => bench.client(),
      async ({ sales, progress }) => {
        const epoch = (): number => Math.floor((sales.at(-1)?.token ?? 0) / 2 ** 32)
        await progress()
        const before = epoch()
        await (await elected()).kill()
        await elected()
        await expect.poll(epoch, { timeout: 90_000 }).toBeGreaterThan(before)
      },
    )
  })
})
