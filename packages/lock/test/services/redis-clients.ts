import { type RedisDriver, redisDriver } from '@lockstep/drivers'
import { Redis } from 'ioredis'
import { createClient } from 'redis'

/** A connection of the locks, and a way past them. */
export interface Connection {
  readonly redis: RedisDriver
  readonly command: (...words: string[]) => Promise<unknown>
  close(): Promise<void>
}

/** `createClient` builds a class with all commands for each new address, which blocks the test for long. */
const nodeRedis = createClient({ disableOfflineQueue: true })

/** The client libraries that fit, by name. */
const clients = {
  'node-redis': async (url: string): Promise<Connection> => {
    const client = nodeRedis.duplicate({ url })
    client.on('error', () => {})
    await client.connect()
    return {
      redis: redisDriver(client),
      command: (...words) => client.sendCommand(words),
      close: async () => client.destroy(),
    }
  },
  // With the options that its users are advised to set, so that no command waits for a connection.
  ioredis: async (url: string): Promise<Connection> => {
    const options = { maxRetriesPerRequest: 0, enableOfflineQueue: false, lazyConnect: true }
    const client = new Redis(url, options)
    client.on('error', () => {})
    await client.connect()
    return {
      redis: redisDriver(client),
      command: (first = '', ...words) => client.call(first, ...words),
      close: async () => client.disconnect(),
    }
  },
}

/** The name of a client library. */
export type ClientName = keyof typeof clients
export const clientNames = Object.keys(clients) as ClientName[]

/** Connections of one test file. They end together. */
export class Connections {
  readonly #connect: (url: string) => Promise<Connection>
  readonly #opened: Connection[] = []

  constructor(client: ClientName) {
    this.#connect = clients[client]
  }

  async open(url: string): Promise<Connection> {
    const connection = await this.#connect(url)
    this.#opened.push(connection)
    return connection
  }

  /** A connection for locks that are made at once. The first question waits for it. */
  redis(url: string): RedisDriver {
    const opening = this.open(url)
    return {
      eval: async (...question) => (await opening).redis.eval(...question),
      subscribe: async (...channel) => (await opening).redis.subscribe(...channel),
      wait: async (...question) => (await opening).redis.wait?.(...question) ?? 0,
      unsubscribe: async (channel) => (await opening).redis.unsubscribe(channel),
    }
  }

  async close(): Promise<void> {
    for (const one of this.#opened) await one.close()
  }
}
