import { redisDriver } from '@lockstep/drivers'
import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { clientNames, Connections } from './redis-clients.ts'

const patience = { timeout: 60_000 }

/** The rejections that nobody handles during this test. Each of them would end a program. */
function unhandledRejections(): () => Promise<readonly unknown[]> {
  const reasons: unknown[] = []
  const keep = (reason: unknown): void => void reasons.push(reason)
  process.on('unhandledRejection', keep)
  onTestFinished(() => void process.off('unhandledRejection', keep))
  return () => new Promise((resolve) => setImmediate(resolve, reasons))
}

describe.skipIf(!hasServer('redis'))('a subscription', () => {
  let server: RunningServer
  let admin: Redis

  beforeAll(async () => {
    server = await startServer('redis')
    admin = new Redis(server.url)
  })
  afterAll(async () => {
    await admin.quit()
    await server.stop()
  })

  /** Subscribes by `ioredis`, and shows the connection that it has made for this. */
  async function subscribed(url: string, channel: string) {
    const client = new Redis(url, { lazyConnect: true })
    const duplicate = client.duplicate.bind(client)
    const made = Promise.withResolvers<Redis>()
    client.duplicate = (options) => {
      const subscriber = duplicate(options)
      made.resolve(subscriber)
      return subscriber
    }
    const redis = redisDriver(client)
    onTestFinished(() => redis.unsubscribe(channel))
    await redis.subscribe(channel, () => undefined)
    return { redis, subscriber: await made.promise }
  }

  test.for(clientNames)('comes back after each loss, with the client %s', async (name) => {
    const connections = new Connections(name)
    const { redis } = await connections.open(server.url)
    onTestFinished(() => redis.unsubscribe(name).then(() => connections.close()))
    const heard: string[] = []
    await redis.subscribe(name, (message) => heard.push(message))
    for (const message of ['first', 'second']) {
      await admin.call('CLIENT', 'KILL', 'TYPE', 'pubsub')
      await expect.poll(() => admin.publish(name, message), patience).toBe(1)
      await expect.poll(() => heard.at(-1), patience).toBe(message)
    }
    expect(heard).toEqual(['first', 'second'])
  })

  test.for(clientNames)('leaves no connection of %s if it ends at once', async (name) => {
    const connections = new Connections(name)
    const { redis } = await connections.open(`${server.url}/5`)
    const subscribing = redis.subscribe('brief', () => undefined)
    await redis.unsubscribe('brief')
    await expect(subscribing).rejects.toThrow(/closed|disconnects/i)
    await connections.close()
    await expect.poll(() => admin.client('LIST'), patience).not.toContain(' db=5 ')
  })

  test('can end while ioredis connects again', async () => {
    const unhandled = unhandledRejections()
    const { redis, subscriber } = await subscribed(server.url, 'ending')
    // The last question of a new connection is INFO. Its answer comes after the end.
    const info = subscriber.info.bind(subscriber)
    subscriber.info = ((...values: Parameters<typeof info>) => {
      const answering = info(...values)
      void redis.unsubscribe('ending')
      return answering
    }) as typeof info
    const ended = new Promise((resolve) => subscriber.once('end', resolve))
    await admin.call('CLIENT', 'KILL', 'TYPE', 'pubsub')
    await ended
    expect(await unhandled()).toEqual([])
  })

  test('does not end the program if Redis refuses it the next time', async () => {
    const unhandled = unhandledRejections()
    await admin.acl('SETUSER', 'guest', 'on', 'nopass', '&*', '+@all')
    const { subscriber } = await subscribed(server.url.replace('//', '//guest:any@'), 'refused')
    const ready = new Promise((resolve) => subscriber.once('ready', resolve))
    // Redis closes the connections of a user who loses a channel.
    await admin.acl('SETUSER', 'guest', 'resetchannels')
    await ready
    await subscriber.ping()
    expect(await unhandled()).toEqual([])
  })
})
