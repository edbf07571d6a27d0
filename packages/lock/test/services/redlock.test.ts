import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { LockError } from '../../src/core/lock-error.ts'
import { RedlockStore } from '../../src/redis/redlock/redlock-store.ts'
import { locksHold } from '../lock-suite.ts'
import { contend } from './contention.ts'
import { locksOutliveHolders } from './crash-suite.ts'
import { RealBench } from './real-bench.ts'
import { Connections } from './redis-clients.ts'

/** Long enough that no lock ends during a test, also on a slow machine. */
const ttlMsMax = 600_000

describe.skipIf(!hasServer('redis')).each([
  { count: 3, client: 'node-redis' },
  { count: 5, client: 'ioredis' },
] as const)('Redlock over $count servers by the client $client', ({ count, client }) => {
  const connections = new Connections(client)
  let servers: readonly RunningServer[]
  let bench: RealBench

  /** Says that this master has no old locks. */
  async function found({ url }: RunningServer): Promise<unknown> {
    const { command } = await connections.open(url)
    await command('DEL', 'lock:run')
    return command('SET', 'lock:since', '0')
  }

  /** A store that reaches only some of the masters. */
  function store(reached = servers, masterAnswerMs = 60_000): RedlockStore {
    const masters = servers.map((server) => {
      const redis = connections.redis(server.url)
      return reached.includes(server)
        ? {
            ...redis,
            eval: (...script: Parameters<typeof redis.eval>) =>
              bench.calm.counted(redis.eval(...script)),
          }
        : { ...redis, eval: () => Promise.reject(new Error('unreachable')) }
    })
    return new RedlockStore({ masters, masterAnswerMs, ttlMsMax })
  }

  beforeAll(async () => {
    // Without persistence, as Redlock assumes: a master forgets its locks in a crash.
    const starting = Array.from({ length: count }, () =>
      startServer('redis', { settings: { appendonly: 'no' } }),
    )
    servers = await Promise.all(starting)
    await Promise.all(servers.map(found))
    bench = new RealBench(() => store())
  })
  afterAll(async () => {
    await bench.close()
    await connections.close()
    await Promise.all(servers.map((server) => server.stop()))
  })

  describe.concurrent('while all servers run', () => {
    locksOutliveHolders(
      'redlock',
      () => servers,
      () => bench,
    )
    locksHold(() => bench)
  })

  test('sells no seat twice while a master is killed', async () => {
    const killed = servers[0] as RunningServer
    await contend(
      'seats',
      () => bench.client(),
      async ({ progress }) => {
        await progress()
        await killed.kill()
      },
    )
    await killed.restart()
    expect(await found(killed)).toBe('OK')
  })

  test('works while a minority hangs', async () => {
    const hung = servers.slice(0, Math.floor((count - 1) / 2))
    const hasty = store(servers, 200)
    const claim = { resource: 'hung', holder: 'a/1', ttlMs: 60_000, holdersMax: 1 }
    const saying = (): Promise<string> =>
      hasty.ask(claim, false).then(
        ({ is }) => is,
        ({ code }: LockError) => code,
      )
    // On a busy machine, others can be late as well.
    const patience = { timeout: 60_000 }
    await expect.poll(saying, patience).toBe('granted')
    for (const { pid } of hung) process.kill(pid, 'SIGSTOP')
    try {
      await expect.poll(saying, patience).toBe('granted')
    } finally {
      for (const { pid } of hung) process.kill(pid, 'SIGCONT')
    }
  })

  test.each(count === 3 ? ['a snapshot', 'a snapshot of an earlier release'] : ['no snapshot'])(
    'gives no lock twice when a master crashes and has %s',
    async (has) => {
      const majority = Math.floor(count / 2) + 1
      const crashing = servers[majority - 1] as RunningServer
      const claim = { resource: has, holder: 'a/1', ttlMs: ttlMsMax, holdersMax: 1 }
      const { command } = await connections.open(crashing.url)
      await store().ask({ ...claim, resource: 'before' }, false)
      if (has.endsWith('release'))
        await Promise.all([command('DEL', 'lock:run'), command('SET', 'lock:since', '1')])
      if (has !== 'no snapshot') await command('SAVE')
      await found(crashing)
      const first = await store(servers.slice(0, majority)).ask(claim, false)
      await crashing.kill()
      await crashing.restart()
      const others = store(servers.slice(majority - 1))
      const second = await others.ask({ ...claim, holder: 'b/1' }, false)
      expect([first.is, second.is]).toEqual(['granted', 'taken'])
      await found(crashing)
      const third = await others.ask({ ...claim, holder: 'c/1' }, false)
      expect(third.is).toBe('granted')
    },
  )
})
