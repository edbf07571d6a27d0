import type { Milliseconds } from '@lockstep/process'
import type { Order } from '../order.ts'
import { keys, type Redis } from './redis.ts'

/** An order that a consumer has received. It comes again until it is acknowledged. */
export interface Delivery {
  readonly id: string
  readonly order: Order
}

/** How long a consumer waits for a new entry before it looks at its pending ones again. */
const blockMs: Milliseconds = 1_000

const group = 'services'

/** One script, because an entry that is acknowledged and never deleted would keep the stream from being empty. */
const acknowledgeScript = `
redis.call('XACK', KEYS[1], ARGV[1], ARGV[2])
return redis.call('XDEL', KEYS[1], ARGV[2])`

type Entries = readonly [
  readonly [
    key: string,
    readonly (readonly [id: string, readonly [field: string, json: string]])[],
  ],
]

/** A queue with redelivery: a Redis stream with one consumer group. */
export class OrderQueue {
  readonly #redis: Redis
  readonly #consumer: string

  /** `consumer` must survive a restart, because the entries that it has not acknowledged wait for that name. */
  constructor(redis: Redis, consumer: string) {
    this.#redis = redis
    this.#consumer = consumer
  }

  async send(order: Order): Promise<void> {
    await this.#redis('XADD', keys.stream, '*', 'order', JSON.stringify(order))
  }

  /** This consumer's oldest pending entry, or else a new one. */
  async next(): Promise<Delivery | undefined> {
    return (await this.#read('0')) ?? (await this.#read('>', 'BLOCK', `${blockMs}`))
  }

  async acknowledge({ id }: Delivery): Promise<void> {
    await this.#redis('EVAL', acknowledgeScript, '1', keys.stream, group, id)
  }

  /** Whether every entry was acknowledged. */
  async isEmpty(): Promise<boolean> {
    return (await this.#redis('XLEN', keys.stream)) === 0
  }

  async #read(from: string, ...block: readonly string[]): Promise<Delivery | undefined> {
    const reader = ['GROUP', group, this.#consumer, 'COUNT', '1', ...block]
    const reply = await this.#redis('XREADGROUP', ...reader, 'STREAMS', keys.stream, from)
    const entry = (reply as Entries | null)?.[0][1][0]
    return entry && { id: entry[0], order: JSON.parse(entry[1][1]) as Order }
  }
}
