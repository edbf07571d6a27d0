import type { RedisDriver } from '@lockstep/drivers'
import {
  assert,
  type Message,
  type Milliseconds,
  type NodeId,
  type Port,
  type Reply,
} from '@lockstep/process'
import { type LockScripts, soundScripts } from '../../redis/scripts.ts'
import type { EvalReply, Published, Subscribed } from '../messages.ts'

const requestTimeoutMs: Milliseconds = 250

/** Shared, because timeouts are common under faults, and capturing a stack costs more than a request. */
const timeoutError = new Error(`no answer came within ${requestTimeoutMs} ms`)

/** A Redis client over the lab's network. */
export class RemoteRedis implements RedisDriver {
  readonly #port: Port
  readonly #server: NodeId
  #subscription:
    | { readonly channel: string; readonly onMessage: (text: string) => void; run: number }
    | undefined

  constructor(port: Port, server: NodeId) {
    this.#port = port
    this.#server = server
  }

  async eval(
    text: string,
    keys: readonly string[],
    values: readonly string[],
  ): Promise<readonly string[]> {
    const names = Object.keys(soundScripts) as (keyof LockScripts)[]
    const script = names.find((name) => soundScripts[name] === text)
    assert(script !== undefined, 'the server has this script')
    const { answer, run } = (await this.#call({ type: 'Eval', script, keys, values })) as EvalReply
    const subscription = this.#subscription
    // A restarted server has lost the subscription, so resubscribe as a client library would.
    if (subscription !== undefined && subscription.run !== run) {
      subscription.run = run
      void this.#subscribe(subscription.channel).catch(() => undefined)
    }
    return answer
  }

  async subscribe(channel: string, onMessage: (text: string) => void): Promise<void> {
    const run = await this.#subscribe(channel)
    this.#subscription = { channel, onMessage, run }
  }

  async wait(replicas: number, forMs: Milliseconds): Promise<number> {
    const waited = await this.#port.call(this.#server, { type: 'Wait' }, forMs)
    return waited === undefined ? 0 : replicas
  }

  async unsubscribe(): Promise<void> {
    this.#subscription = undefined
  }

  /** Dispatches a pub/sub message. */
  published({ channel, text }: Published): void {
    if (this.#subscription?.channel === channel) this.#subscription.onMessage(text)
  }

  async #subscribe(channel: string): Promise<number> {
    const { run } = (await this.#call({ type: 'Subscribe', channel })) as Subscribed
    return run
  }

  async #call(request: Message & Readonly<Record<string, unknown>>): Promise<Reply> {
    const reply = await this.#port.call(this.#server, request, requestTimeoutMs)
    if (reply === undefined) throw timeoutError
    return reply
  }
}
