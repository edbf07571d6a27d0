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
import type { Evaled, Published, Subscribed } from '../messages.ts'

/** How long an answer is waited for. */
const answerMs: Milliseconds = 250

/** Faults make this error common, and the stack of a new one takes longer than a request. */
const silence = new Error(`no answer came within ${answerMs} ms`)

/** A connection to a Redis of the lab over the network, as a client library has one. */
export class RemoteRedis implements RedisDriver {
  readonly #port: Port
  readonly #server: NodeId
  #subscription:
    | { readonly channel: string; readonly heard: (text: string) => void; run: number }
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
    const { answer, run } = (await this.#call({ type: 'Eval', script, keys, values })) as Evaled
    const subscription = this.#subscription
    // Another server process does not know of the channel. A client library subscribes again.
    if (subscription !== undefined && subscription.run !== run) {
      subscription.run = run
      void this.#subscribe(subscription.channel).catch(() => undefined)
    }
    return answer
  }

  async subscribe(channel: string, heard: (text: string) => void): Promise<void> {
    const run = await this.#subscribe(channel)
    this.#subscription = { channel, heard, run }
  }

  async wait(replicas: number, forMs: Milliseconds): Promise<number> {
    const waited = await this.#port.call(this.#server, { type: 'Wait' }, forMs)
    return waited === undefined ? 0 : replicas
  }

  async unsubscribe(): Promise<void> {
    this.#subscription = undefined
  }

  /** Takes a message of the channel. */
  published({ channel, text }: Published): void {
    if (this.#subscription?.channel === channel) this.#subscription.heard(text)
  }

  async #subscribe(channel: string): Promise<number> {
    const { run } = (await this.#call({ type: 'Subscribe', channel })) as Subscribed
    return run
  }

  async #call(request: Message & Readonly<Record<string, unknown>>): Promise<Reply> {
    const reply = await this.#port.call(this.#server, request, answerMs)
    if (reply === undefined) throw silence
    return reply
  }
}
