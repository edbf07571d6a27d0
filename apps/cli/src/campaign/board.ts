import { setTimeout as sleep } from 'node:timers/promises'
import { Queue, type QueueOptions } from 'bullmq'
import { Redis } from 'ioredis'
import { note } from '../terminal/output.ts'
import { UsageError } from '../terminal/usage.ts'
import { type Notice, noticeSchema, readJson } from './records.ts'

/** A worker that comes late still learns that its campaign has ended. */
const endedKeptSeconds = 86_400
const patienceMs = 20_000

/**
 * The place in Redis where a coordinator and its workers meet. A notice under the name of the campaign says
 * what to run. The queue has the name of the campaign's id, so no job reaches another campaign.
 *
 * While Redis is away, all calls wait for it.
 */
export class NoticeBoard {
  readonly #redis: Redis
  readonly #key: string

  private constructor(redis: Redis, name: string) {
    this.#redis = redis
    this.#key = `lockstep:campaign:${name}`
  }

  /** Connects, does some work, and disconnects. Throws at once if Redis is not there or refuses. */
  static async use<Value>(
    url: string,
    name: string,
    work: (board: NoticeBoard) => Promise<Value>,
  ): Promise<Value> {
    if (!/^rediss?:\/\//.test(url) || !URL.canParse(url)) {
      throw new UsageError('Write --redis as redis://HOST:PORT, or rediss://HOST:PORT for TLS.')
    }
    const redis = new Redis(url, { maxRetriesPerRequest: null })
    // The URL may hold a password.
    const sentence = (error: Error): string =>
      `Cannot use Redis at ${new URL(url).host}: ${error.message || error.name}`
    try {
      await new Promise((resolve, reject) => {
        redis.once('ready', resolve).on('error', (error) => reject(new Error(sentence(error))))
      })
      redis.on('error', (error) => note(`${sentence(error)}. Trying again.`))
      return await work(new NoticeBoard(redis, name))
    } finally {
      redis.disconnect()
    }
  }

  /** How BullMQ reaches the queues. */
  get access(): Pick<QueueOptions, 'connection' | 'prefix'> {
    return { connection: this.#redis, prefix: 'lockstep' }
  }

  queueOf({ id }: Notice): Queue<unknown, unknown> {
    // The connection reports its own errors.
    return new Queue<unknown, unknown>(id, this.access).on('error', () => {})
  }

  async read(): Promise<Notice | undefined> {
    const json = await this.#redis.get(this.#key)
    return json === null ? undefined : readJson(noticeSchema, json, `The key ${this.#key}`)
  }

  async post(notice: Notice): Promise<void> {
    await this.#redis.set(this.#key, JSON.stringify(notice))
  }

  /** Tells the workers that the campaign has ended, and removes its jobs. */
  async end(notice: Notice): Promise<void> {
    const posted = (await this.read()) ?? notice
    if (posted.id === notice.id) {
      const ended = JSON.stringify({ ...notice, hasEnded: true })
      await this.#redis.set(this.#key, ended, 'EX', endedKeptSeconds)
    }
    const queue = this.queueOf(notice)
    await queue.obliterate({ force: true })
    await queue.close()
  }
}

/** Waits for the last calls of a command, but not for a Redis that stays away. */
export async function unlessAway(calls: Promise<void>): Promise<void> {
  await Promise.race([calls, sleep(patienceMs, undefined, { ref: false })])
}
