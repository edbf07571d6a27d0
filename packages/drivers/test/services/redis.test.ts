import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { Redis } from 'ioredis'
import { createClient, createClientPool } from 'redis'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { type RedisClient, redisDriver } from '../../src/index.ts'

const clients: Readonly<Record<string, (url: string) => Promise<RedisClient>>> = {
  ioredis: async (url) => {
    const client = new Redis(url, { enableReadyCheck: false })
    onTestFinished(() => client.disconnect())
    return client
  },
  'node-redis': async (url) => {
    const client = await createClient({ url }).connect()
    onTestFinished(() => client.destroy())
    return client
  },
  'a pool of node-redis': async (url) => {
    const pool = createClientPool({ url })
    await pool.connect()
    onTestFinished(() => pool.destroy())
    return pool
  },
}

describe.skipIf(!hasServer('redis'))('Redis', () => {
  let server: RunningServer
  let admin: Redis
  beforeAll(async () => {
    server = await startServer('redis')
    admin = new Redis(server.url)
    await admin.acl('SETUSER', 'guest', 'on', 'nopass', '~*', '&*', '+@all', '-info')
  })
  afterAll(async () => {
    await admin.quit()
    await server.stop()
  })

  test.for(Object.entries(clients))('%s serves a user without INFO', async ([name, connect]) => {
    const redis = redisDriver(await connect(server.url.replace('//', '//guest:any@')))
    const heard = Promise.withResolvers()
    await redis.subscribe(name, heard.resolve)
    const script = "return {redis.call('PUBLISH', ARGV[1], KEYS[1])}"
    expect(await redis.eval(script, ['锁'], [name])).toEqual(['1'])
    expect(await heard.promise).toBe('锁')
    await redis.unsubscribe(name)
    await expect.poll(() => redis.eval(script, ['k'], [name]), { timeout: 60_000 }).toEqual(['0'])
    expect(await redis.wait?.(0, 1)).toBe(name.includes('pool') ? undefined : 0)
  })

  test('tells its version to the driver', async () => {
    const replies: unknown[] = []
    const run = async (script: string) => replies[replies.push(await admin.eval(script, 0)) - 1]
    await redisDriver({ eval: run, evalsha: run }).eval('return 1', [], [])
    expect(replies).toEqual([[expect.stringMatching(/^\d+\.\d+\.\d+$/)], 1])
  })
})
