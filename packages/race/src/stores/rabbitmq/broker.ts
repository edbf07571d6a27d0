// Over 450 lines: pulls, deliveries and resets share one channel and one list of held messages.
/**
 * The real broker routes, confirms and dead-letters, but it has no consumers: its round robin would survive a reset, and
 * nothing would show that a push is on its way. The search pulls each message with `basic.get`, and leaves it
 * unacknowledged until the service has answered. Meanwhile no TTL ends by itself.
 */
import { type QueueDeclaration, ttlMsMin } from '../../proxy/amqp/declarations.ts'
import { FieldReader } from '../../proxy/amqp/fields.ts'
import { type Content, contentFrames, type Method, methodFrame } from '../../proxy/amqp/frames.ts'
import { messageShape, messageStatement } from '../../proxy/amqp/message-statement.ts'
import { timingOf } from '../../proxy/amqp/properties.ts'
import { digestOf, oneLine, readable, textLengthMax } from '../../proxy/text.ts'
import {
  type Consumer,
  type DelayedMessage,
  type Delivery,
  type Offer,
  rounds,
} from '../../offer.ts'
import { RaceError } from '../../race-error.ts'
import type { Address } from '../address.ts'
import type { StartContext } from '../context.ts'
import type { Snapshot } from '../stores.ts'
import { AmqpClient, brokerAddressOf, ChannelError, emptyTable, reserved } from './client.ts'
import { Expiries } from './expiries.ts'
import { type Listener, Listeners } from './listeners.ts'
import { Routing } from './routing.ts'
import { startRabbitmq } from './throwaway.ts'
import { Topology } from './topology.ts'

const messagesMax = 10_000
const reasonsMax = 20
/** Puts saved messages back with their routing keys, and into one queue only. */
const restoreExchange = 'lockstep-race'

/** A message that the search has pulled. */
export interface Message {
  readonly queue: string
  readonly tag: Buffer
  readonly exchange: string
  readonly routingKey: string
  readonly isRedelivered: boolean
  readonly content: Content
  readonly round: number
  /** When its TTL really ends. The broker drops it if it is requeued after that. */
  readonly expiresAt: number
  /** Present if it has a TTL. `dueMs` is on a clock that only expiries advance. */
  readonly delay: (DelayedMessage & { readonly dueMs: number }) | undefined
}

/** How a message goes back to its queue. */
export interface Requeue {
  /** Since RabbitMQ 4.3, `basic.nack` does not count towards the delivery limit. */
  readonly isNack: boolean
  /** Its consumer has not prefetched the next message, or has lost that too. */
  readonly keepsPlace: boolean
}

/** A consumer of the service. */
export interface Subscription {
  readonly queue: string
  readonly replica: number
  readonly channel: { readonly isBusy: boolean }
  readonly acknowledges: boolean
  readonly isExclusive: boolean
  /** Whether it may run beside another consumer of its channel. */
  readonly isConcurrent: boolean
  /** Whether the broker would send it further messages before it has answered the first. */
  readonly prefetches: boolean
  /** If the broker would send it a message although its channel is at work: the queue of that work. */
  prefetchesBeside(): string | undefined
  deliver(message: Message, isCopy: boolean): Delivery
}

/** The search's access to RabbitMQ, and the messages that it holds. */
export class Broker {
  readonly address: Address
  readonly topology: Topology
  readonly routing: Routing = new Routing()
  /** What the service has used although the search cannot order it. */
  readonly unordered: Set<string> = new Set()
  readonly #client: AmqpClient
  readonly #channel: number
  readonly #subscriptions = new Set<Subscription>()
  readonly #listeners = new Listeners()
  /** Those that no consumer has, oldest first. */
  #waiting: Message[] = []
  readonly #unacknowledged = new Set<Message>()
  /** By queue and body, the round of the latest such message that has left the queue. */
  readonly #rounds = new Map<string, number>()
  readonly #expiries = new Expiries()
  /** By queue and body, the messages that are on their way back, and whether each goes ahead of those that wait. */
  readonly #requeued = new Map<string, { readonly isFirst: boolean; readonly expiresAt: number }>()
  #clockMs = 0
  #virtualHost: string | undefined
  /** How often every queue must be asked. A queue passes on its dead letters before it replies, so they take two passes. */
  #passesDue = 0
  #pulled: Promise<void> = Promise.resolve()

  private constructor(address: Address, client: AmqpClient, channel: number, topology: Topology) {
    this.address = address
    this.topology = topology
    this.#client = client
    this.#channel = channel
  }

  /** `given` is the URL of a running broker, or true for a throwaway one. */
  static async open(
    given: string | true,
    context: StartContext,
    onRefusal: (error: RaceError) => void,
  ): Promise<Broker> {
    const url = given === true ? undefined : given
    const address = url === undefined ? await startRabbitmq(context) : brokerAddressOf(url)
    const client = await AmqpClient.connect(address)
    context.cleanup.defer(() => client.close())
    const topology = new Topology(client, url, context.cleanup, onRefusal)
    await topology.claim()
    topology.adopt('exchange', restoreExchange)
    await client.attempt('exchange.declare', reserved, restoreExchange, 'fanout', 0, emptyTable)
    return new Broker(address, client, await client.openChannel(), topology)
  }

  get version(): string {
    return this.#client.version
  }

  /** Those that have no consumer now. */
  get stoppedListeners(): readonly Listener[] {
    return this.#listeners.missingIn([...this.#subscriptions])
  }

  /** In the order of their expiry. Only the first message of a queue expires, so none overtakes another there. */
  get delayed(): readonly DelayedMessage[] {
    return this.#waiting
      .filter(({ queue }) => !this.#isListened(queue) && this.topology.deadLetters(queue))
      .flatMap(({ delay }) => delay ?? [])
      .sort((a, b) => a.dueMs - b.dueMs)
  }

  /** The queues in which a message has neither a listener nor a way on. */
  get unconsumed(): readonly string[] {
    return this.#waiting
      .filter(({ queue, delay }) => !(delay && this.topology.deadLetters(queue)))
      .map(({ queue }) => queue)
      .filter((queue) => !this.#isListened(queue))
  }

  unsupported(reason: string): void {
    if (this.unordered.size < reasonsMax) this.unordered.add(oneLine(reason))
  }

  /** All connections reach one virtual host, which would mix the queues of two. */
  onOpen(virtualHost: string): void {
    this.#virtualHost ??= virtualHost
    if (virtualHost !== this.#virtualHost)
      this.unsupported(`connection.open ${this.#virtualHost}, ${virtualHost}`)
  }

  onPublish(): void {
    this.#pullSoon(1)
  }

  onDeclare(declaration: QueueDeclaration): void {
    const { name, unordered } = declaration
    this.topology.adopt('queue', name)
    if (unordered !== undefined) this.unsupported(`queue.declare ${name} ${unordered}`)
    else this.topology.queues.set(name, declaration)
  }

  /** Called before the service purges or deletes a queue. That is no step, so it must not affect a message or a consumer. */
  async beforeRemoval(method: 'queue.purge' | 'queue.delete', queue: string): Promise<void> {
    await this.#pull()
    const consumers = method === 'queue.delete' ? this.#subscribersOf(queue) : []
    if (this.#waitingIn(queue).length + consumers.length > 0) this.unsupported(`${method} ${queue}`)
    if (method === 'queue.purge') return
    this.topology.queues.delete(queue)
    this.#listeners.forget((one) => one.queue === queue)
  }

  /** Called before a request publishes. Its message is a new one, even if an earlier one had the same body. */
  resetRounds(): void {
    this.#rounds.clear()
  }

  /** Its messages and its consumers. */
  countsOf(queue: string): readonly number[] {
    return [this.#waitingIn(queue).length, this.#subscribersOf(queue).length]
  }

  /** Returns false if the broker would refuse it, because it or another is exclusive. A quorum queue ignores that. */
  subscribe(subscription: Subscription): boolean {
    const { queue, replica, isExclusive } = subscription
    const others = this.#subscribersOf(queue)
    const conflicts = isExclusive
      ? others.length > 0 || this.#hasSingleActive(queue)
      : others.some((one) => one.isExclusive)
    if (conflicts && !this.topology.isQuorum(queue)) {
      // Its replica stands by, and so has not stopped listening.
      if (others.every((one) => one.replica !== replica))
        this.#listeners.forget((one) => one.queue === queue && one.replica === replica)
      return false
    }
    this.#subscriptions.add(subscription)
    this.#listeners.replace((name) => !this.topology.queues.has(name), subscription)
    return true
  }

  unsubscribe(subscription: Subscription): void {
    const { queue } = subscription
    this.#subscriptions.delete(subscription)
    if (!this.topology.queues.get(queue)?.isAutoDelete || this.#subscribersOf(queue).length > 0)
      return
    this.topology.queues.delete(queue)
    // Its consumer may come back with a queue of another name.
    this.routing.allowChanges(subscription.replica)
    for (const message of this.#waitingIn(queue)) this.settle(message, 'ack')
    this.#client.write(methodFrame(this.#channel, 'queue.delete', reserved, queue, 4))
  }

  /** Called while the service is idle. The consumers that it has then must stay. */
  noteListeners(): void {
    for (const subscription of this.#subscriptions) this.#listeners.add(subscription)
  }

  /** From now on, they do not count as stopped. */
  forget(listeners: readonly Listener[]): void {
    this.#listeners.forget((one) => listeners.includes(one))
  }

  /** Passes the service's answer on, unless a reset has removed the message. */
  settle(message: Message, type: 'ack' | 'requeue' | 'reject', requeue?: Requeue): void {
    if (!this.#unacknowledged.delete(message)) return
    const isNack = type === 'requeue' && requeue?.isNack === true
    const name = type === 'ack' ? 'basic.ack' : isNack ? 'basic.nack' : 'basic.reject'
    const bits = isNack ? 2 : Number(type === 'requeue')
    this.#waiting = this.#waiting.filter((one) => one !== message)
    this.#client.write(methodFrame(this.#channel, name, message.tag, bits))
    if (type === 'reject') this.#expiries.onRejection(message.queue, message.content)
    if (type !== 'ack') this.#pullSoon(2)
    if (type !== 'requeue') return
    const { queue, expiresAt } = message
    // Another consumer could take the next message meanwhile.
    const isFirst = requeue?.keepsPlace === true && this.#activeOf(queue).length <= 1
    this.#requeued.set(keyOf(message), { isFirst, expiresAt })
    if (performance.now() + ttlMsMin > expiresAt) this.unsupported(`requeue ${queue} TTL`)
  }

  async offers(): Promise<readonly Offer[]> {
    await this.#pull()
    const firsts = new Map(this.#waiting.toReversed().map((one) => [one.queue, one]))
    return [...firsts.values()]
      .filter(({ queue }) => this.#isListened(queue))
      .map((message) => {
        const { queue, round, delay } = message
        const all = this.#activeOf(queue)
        const free = all.filter(({ channel }) => !channel.isBusy)
        const prefetcher = free.length > 0 ? undefined : all.find((one) => one.prefetchesBeside())
        const prefetchedBeside = prefetcher?.prefetchesBeside()
        return {
          id: queue,
          shape: messageShape('deliver', queue),
          queue,
          round,
          delay,
          consumers: free.map((subscription) => this.#consumerOf(subscription, message)),
          canRedeliver: all.every(({ acknowledges }) => acknowledges),
          isVisible: false,
          prefetchedBeside,
          wouldOverlap: prefetcher?.isConcurrent === true && prefetchedBeside !== queue,
        }
      })
  }

  /** The bodies of the messages that are left in each queue, in no order. */
  async contents(skip: (name: string) => boolean): Promise<ReadonlyMap<string, string>> {
    await this.#pull()
    const queues = new Set(this.#waiting.map(({ queue }) => queue).filter((name) => !skip(name)))
    return new Map(
      [...queues].map((queue) => {
        const bodies = this.#waitingIn(queue).map((one) =>
          readable(one.content.body, textLengthMax),
        )
        return [`rabbitmq:${oneLine(queue)}`, JSON.stringify(bodies.sort())]
      }),
    )
  }

  async snapshot(): Promise<Snapshot> {
    await this.#pull()
    const saved = [...this.#waiting]
    return { restore: (keep) => this.#restore(saved, keep) }
  }

  async #restore(saved: readonly Message[], keep: (name: string) => boolean): Promise<void> {
    const [client, channel] = [this.#client, this.#channel]
    await this.#pull()
    for (const message of this.#unacknowledged)
      if (!keep(message.queue)) this.settle(message, 'ack')
    this.resetRounds()
    this.#requeued.clear()
    this.#expiries.clear()
    this.#clockMs = 0
    for (const { queue, routingKey, content } of saved) {
      if (keep(queue) || !this.topology.queues.has(queue)) continue
      await client.call(channel, 'queue.bind', reserved, queue, restoreExchange, '', 0, emptyTable)
      client.write(methodFrame(channel, 'basic.publish', reserved, restoreExchange, routingKey, 0))
      client.write(contentFrames(channel, content))
      await client.call(channel, 'queue.unbind', reserved, queue, restoreExchange, '', emptyTable)
      this.onPublish()
    }
    await this.#pull()
  }

  #consumerOf(subscription: Subscription, message: Message): Consumer {
    const { channel, replica, prefetches } = subscription
    const deliver = (keepsCopy: boolean): Promise<Delivery | undefined> => {
      const isFree = this.#subscriptions.has(subscription) && !channel.isBusy
      if (!isFree || !this.#waiting.includes(message)) return Promise.resolve(undefined)
      this.#waiting = this.#waiting.filter((one) => one !== message)
      if (keepsCopy) this.settle(message, 'requeue', { isNack: false, keepsPlace: !prefetches })
      else this.#rounds.set(keyOf(message), message.round)
      return Promise.resolve(subscription.deliver(message, keepsCopy))
    }
    const deliverTwo = (): readonly Delivery[] => {
      const [, next] = this.#waitingIn(message.queue)
      this.#waiting = this.#waiting.filter((one) => one !== message && one !== next)
      return [subscription.deliver(message, false), subscription.deliver(next ?? message, !next)]
    }
    return { identity: channel, replica, state: 'waiting', prefetches, deliver, deliverTwo }
  }

  /** The next look at the queues may be seconds away, and a TTL runs until then. That look reports a failure. */
  #pullSoon(passes: number): void {
    this.#passesDue = Math.max(this.#passesDue, passes)
    this.#pull().catch(() => undefined)
  }

  /** Takes all messages out of the broker's queues. */
  #pull(): Promise<void> {
    this.#pulled = this.#pulled.then(async () => {
      this.#client.throwIfFailed()
      for (let filled: readonly string[] = []; filled.length > 0 || this.#passesDue > 0;) {
        const queues = [...this.topology.queues.keys()]
          .filter((queue) => this.#passesDue > 0 || filled.includes(queue))
          .sort()
        this.#passesDue = Math.max(0, this.#passesDue - 1)
        const replies = await Promise.all(queues.map((queue) => this.#get(queue)))
        filled = queues.filter((queue, index) => this.#take(queue, replies[index]))
      }
      this.#expiries.inFlight = undefined
    })
    return this.#pulled
  }

  #get(queue: string): Promise<Method> {
    return this.#client
      .call(this.#channel, 'basic.get', reserved, queue, 0)
      .catch((error: unknown) => {
        if (!(error instanceof ChannelError)) throw error
        throw new RaceError(
          'no-server',
          `The search cannot read a queue of RabbitMQ: ${error.message}`,
        )
      })
  }

  /** Returns whether the reply had a message. */
  #take(queue: string, reply: Method | undefined): boolean {
    if (reply?.content === undefined) return false
    if (this.#unacknowledged.size >= messagesMax)
      throw new RaceError(
        'no-server',
        `RabbitMQ has more than ${messagesMax} messages of the service.`,
      )
    const reader = new FieldReader(reply.args)
    const tag = reader.take(8)
    const content = this.#expiries.arrivalOf(queue, reply.content)
    if (content === undefined) {
      this.#client.write(methodFrame(this.#channel, 'basic.ack', tag, 0))
      return true
    }
    const key = keyOf({ queue, content })
    const round = 1 + (this.#rounds.get(key) ?? 0)
    const requeued = this.#requeued.get(key)
    this.#requeued.delete(key)
    const message: Message = {
      queue,
      tag,
      isRedelivered: reader.number(1) === 1,
      exchange: reader.shortString(),
      routingKey: reader.shortString(),
      content,
      round,
      expiresAt: requeued?.expiresAt ?? performance.now() + this.#ttlMsOf(queue, content),
      delay: this.#delayOf({ queue, content, round }, () => this.#expire(message)),
    }
    if (requeued?.isFirst && message.isRedelivered) this.#waiting.unshift(message)
    else this.#waiting.push(message)
    this.#unacknowledged.add(message)
    this.topology.noteDeaths(content)
    this.#checkLength(queue)
    this.#checkOrder(message)
    return true
  }

  #delayOf(
    { queue, content, round }: Pick<Message, 'queue' | 'content' | 'round'>,
    expire: () => void,
  ): Message['delay'] {
    const ttlMs = this.#ttlMsOf(queue, content)
    if (!Number.isFinite(ttlMs)) return undefined
    const dueMs = Math.max(this.#clockMs + ttlMs, this.#waitingIn(queue).at(-1)?.delay?.dueMs ?? 0)
    const statement = messageStatement('expire', queue, content.body)
    return { queue, ttlMs, dueMs, round, statement, expire }
  }

  #ttlMsOf(queue: string, { properties }: Content): number {
    const ofQueue = this.topology.queues.get(queue)?.argument('x-message-ttl')
    const ttls = [ofQueue, timingOf(properties).ttlMs]
    return Math.min(...ttls.map((ttl) => Number(ttl ?? Number.POSITIVE_INFINITY)))
  }

  #expire(message: Message): void {
    this.#clockMs = Math.max(this.#clockMs, message.delay?.dueMs ?? 0)
    this.#rounds.set(keyOf(message), message.round)
    this.settle(message, 'reject')
    this.#expiries.onExpiry(message.queue, message.content)
  }

  /** The broker does not count what the search holds, so it would let a queue exceed its limit. */
  #checkLength(queue: string): void {
    const waiting = this.#waitingIn(queue)
    const bytes = waiting.reduce((sum, { content }) => sum + content.body.length, 0)
    const sizes = { 'x-max-length': waiting.length, 'x-max-length-bytes': bytes }
    for (const [limit, size] of Object.entries(sizes))
      if (size > Number(this.topology.queues.get(queue)?.argument(limit)))
        this.unsupported(`queue.declare ${queue} ${limit}`)
  }

  /** The search holds messages in the order of their arrival, and follows only some rounds of each. */
  #checkOrder({ queue, round }: Message): void {
    const argument = this.topology.queues.get(queue)?.argument
    const priorities = new Set(
      this.#waitingIn(queue).map(({ content }) => timingOf(content.properties).priority),
    )
    const hasPriorities =
      argument?.('x-max-priority') !== undefined || this.topology.isQuorum(queue)
    if (hasPriorities && priorities.size > 1) this.unsupported(`basic.publish ${queue} priority`)
    if (round > rounds.max && Number(argument?.('x-delivery-limit')) >= rounds.max)
      this.unsupported(`queue.declare ${queue} x-delivery-limit`)
  }

  #hasSingleActive(queue: string): boolean {
    return this.topology.queues.get(queue)?.argument('x-single-active-consumer') === '1'
  }

  #isListened(queue: string): boolean {
    return this.#listeners.has(queue) || this.#subscribersOf(queue).length > 0
  }

  #waitingIn(queue: string): readonly Message[] {
    return this.#waiting.filter((one) => one.queue === queue)
  }

  /** The subscribers that can get messages. */
  #activeOf(queue: string): readonly Subscription[] {
    return this.#subscribersOf(queue).slice(0, this.#hasSingleActive(queue) ? 1 : undefined)
  }

  #subscribersOf(queue: string): readonly Subscription[] {
    return [...this.#subscriptions].filter((one) => one.queue === queue)
  }
}

function keyOf({ queue, content }: Pick<Message, 'queue' | 'content'>): string {
  return `${queue}\n${digestOf(content.body)}`
}
