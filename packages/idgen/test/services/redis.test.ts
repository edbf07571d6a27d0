import { type RedisCommands, redisDriver } from '@lockstep/drivers'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { Redis } from 'ioredis'
import { createClient } from 'redis'
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest'
import { RedisCounter } from '../../src/redis/redis-counter.ts'
import { SqlRedisFloor } from '../../src/redis/redis-floor.ts'
import { RedisSequence } from '../../src/redis/redis-sequence.ts'
import { floorsHold } from '../redis/floor-suite.ts'
import { sqliteOf } from '../sql/test-database.ts'
import { repeated } from '../uniqueness.ts'
import { throughACrash } from './crash.ts'
import { ofServer } from './databases.ts'

interface Connection {
  readonly commands: RedisCommands
  readonly command: (...words: string[]) => Promise<unknown>
  close(): Promise<void>
}

const clients: Readonly<Record<string, (url: string) => Promise<Connection>>> = {
  'node-redis': async (url) => {
    const client = createClient({ url, disableOfflineQueue: true })
    client.on('error', () => {})
    await client.connect()
    return {
      commands: redisDriver(client),
      command: (...words) => client.sendCommand(words),
      close: async () => client.destroy(),
    }
  },
  ioredis: async (url) => {
    const client = new Redis(url, { maxRetriesPerRequest: 0, commandTimeout: 1_000 })
    client.on('error', () => {})
    return {
      commands: redisDriver(client),
      command: (first = '', ...words) => client.call(first, ...words),
      close: async () => client.disconnect(),
    }
  },
}

for (const kind of ['postgres', 'mariadb'] as const) {
  describe.skipIf(!hasServer(kind))(`floors in ${kind}`, () => {
    const served = ofServer(kind)
    floorsHold(() => served.database)
  })
}

describe.skipIf(!hasServer('redis')).each(Object.keys(clients))(
  'a counter in Redis with the client %s',
  (name) => {
    const connect = clients[name] as (url: string) => Promise<Connection>
    const database = sqliteOf()
    const floor = new SqlRedisFloor({ database })
    const opened: { close(): Promise<void> }[] = []
    let names = 0

    beforeEach(() => floor.create())
    afterEach(async () => {
      for (const one of opened.splice(0).toReversed()) await one.close()
    })
    afterAll(() => database.close())

    async function server(settings: Readonly<Record<string, string>> = {}): Promise<RunningServer> {
      const started = await startServer('redis', { settings })
      opened.push({ close: () => started.stop() })
      return started
    }

    async function connected(url: string): Promise<Connection> {
      const connection = await connect(url)
      opened.push(connection)
      return connection
    }

    test('a script is sent again only if the server has forgotten it, and never runs twice', async () => {
      const { commands, command } = await connected((await server()).url)
      const script = "local n = redis.call('INCR', KEYS[1]) assert(n ~= 4, '≠ four') return n"
      const next = (): Promise<unknown> => commands.eval(script, ['n'], [])
      expect([await next(), await next()]).toEqual([['1'], ['2']])
      await command('SCRIPT', 'FLUSH')
      expect(await next()).toEqual(['3'])
      await expect(next()).rejects.toThrow('four')
      expect(await next()).toEqual(['5'])
      // One of these asked for the version.
      expect(await command('INFO', 'commandstats')).toContain('cmdstat_eval:calls=3,')
    })

    test('gives single ids and batches, with a key for each name and day that expires', async () => {
      const { commands, command } = await connected((await server()).url)
      const options = { redis: commands, floor, name: `s${++names}`, prefix: 'p' }
      const [a, b] = [new RedisSequence(options), new RedisSequence(options)]
      const batches = await Promise.all([a.nextBatch(50), b.nextBatch(1), a.nextBatch(3), b.next()])
      const ids = batches.flat().toSorted((x, y) => (x < y ? -1 : 1))
      const start = ids[0] as bigint
      expect(ids).toEqual(Array.from({ length: 55 }, (_, n) => start + BigInt(n)))
      const day = start / 10n ** 10n
      const key = `p:{s${names}}:${day}`
      expect(await command('GET', key)).toBe(String((ids.at(-1) as bigint) % 10n ** 10n))
      expect(Number(await command('TTL', key))).toBeGreaterThan(2 * 24 * 3600 - 60)
    })

    test('counts in a plain key, exactly up to 2^63, and stops while the key is behind', async () => {
      const { commands: redis, command } = await connected((await server()).url)
      const [a, b] = [new RedisCounter({ redis, key: 'k' }), new RedisCounter({ redis, key: 'k' })]
      expect(await Promise.all([a.next(), b.nextBatch(2), a.nextBatch(0), a.next()])).toEqual([
        1n,
        [2n, 3n],
        [],
        4n,
      ])
      await command('SET', 'k', '3')
      for (let call = 0; call < 3; call++)
        await expect(a.next()).rejects.toMatchObject({ code: 'store-behind' })
      await command('SET', 'k', String(2n ** 63n - 2n))
      expect(await a.next()).toBe(2n ** 63n - 1n)
      await expect(a.next()).rejects.toMatchObject({ code: 'unavailable' })
    })

    test.for([
      ['keeps its log', 'yes'],
      ['loses everything', 'no'],
    ] as const)('repeats nothing when a server is killed that %s', async ([, appendonly]) => {
      const redis = await server({ appendonly })
      const { commands } = await connected(redis.url)
      await throughACrash(redis, new RedisSequence({ redis: commands, floor, name: `s${++names}` }))
    })

    test('repeats nothing when a replica with older data takes over', async () => {
      const quickSync = { 'repl-diskless-sync-delay': '0' }
      const [master, replica] = [await server(quickSync), await server()]
      const [old, next] = [await connected(master.url), await connected(replica.url)]
      const options = { floor, name: `s${++names}`, ahead: 20 }
      const onOld = new RedisSequence({ ...options, redis: old.commands })
      const ids = [...(await onOld.nextBatch(5))]
      await next.command('REPLICAOF', master.host, String(master.port))
      const replicated = async (): Promise<string> => String(await next.command('KEYS', '*'))
      await expect.poll(replicated, { timeout: 10_000 }).toContain(options.name)
      await next.command('REPLICAOF', 'NO', 'ONE')
      // The old master goes on and gives ids that the new one does not know.
      ids.push(...(await onOld.nextBatch(10)))
      const onNew = new RedisSequence({ ...options, redis: next.commands })
      ids.push(...(await onNew.nextBatch(10)))
      // Its ids end at the old floor. After that, each client must begin a new era.
      ids.push(...(await onOld.nextBatch(5)))
      ids.push(...(await onNew.nextBatch(30)))
      ids.push(...(await onOld.nextBatch(30)))
      ids.push(...(await onNew.nextBatch(30)))
      expect(repeated(ids)).toEqual([])
    })

    test('repeats nothing when its keys are deleted', async () => {
      const { commands, command } = await connected((await server()).url)
      const sequence = new RedisSequence({ redis: commands, floor, name: `s${++names}` })
      const ids = [...(await sequence.nextBatch(5))]
      await command('FLUSHALL')
      ids.push(...(await sequence.nextBatch(5)))
      const [counter] = ((await command('KEYS', `*s${names}}:*`)) as string[]) ?? []
      await command('DEL', counter as string)
      ids.push(...(await sequence.nextBatch(5)))
      expect(repeated(ids)).toEqual([])
    })
  },
)
