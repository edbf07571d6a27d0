import type { Delivery } from '../../../offer.ts'
import type { Broker, Message, Requeue, Subscription } from '../../../stores/rabbitmq/broker.ts'
import { FieldReader, fieldsIn, numberBytes } from '../fields.ts'
import { contentFrames, type Method, methodFrame } from '../frames.ts'
import { messageStatement } from '../message-statement.ts'
import { type StepContext, StepQueue } from './step-queue.ts'

/** What the consumers of one socket share. */
export interface ConsumerContext extends StepContext {
  readonly broker: Broker
  readonly replica: number
  readonly toClient: (bytes: Buffer) => void
  /** Whether the client may run the consumers of one channel side by side. Java's runs them one after the other. */
  readonly isConcurrent: () => boolean
}

interface Unacknowledged {
  readonly tag: number
  readonly message: Message
  /** The broker has this message again, so nothing that the service answers reaches it. */
  readonly isCopy: boolean
  /** The answer need not wait for what other threads have published on the channel. */
  readonly steps: StepQueue
  isAnswered: boolean
  readonly settle: () => void
}

/** The consumers of one channel. In a schedule, they get one message at a time. */
export class ChannelConsumer {
  readonly #id: number
  readonly #context: ConsumerContext
  /** By consumer tag. */
  readonly #subscriptions = new Map<string, Subscription>()
  #unacknowledged: readonly Unacknowledged[] = []
  #consumerCount = 0
  #lastTag = 0
  /** The prefetch of each new consumer, and that of the whole channel. Zero is no limit. */
  #prefetch = { own: 0, global: 0 }

  constructor(id: number, context: ConsumerContext) {
    this.#id = id
    this.#context = context
  }

  get isBusy(): boolean {
    return this.#unacknowledged.length > 0
  }

  get #prefetches(): boolean {
    return this.#prefetch.own !== 1 && this.#prefetch.global !== 1
  }

  onQos(args: Buffer): void {
    const reader = new FieldReader(args)
    const [size, count, isGlobal] = [reader.number(4), reader.number(2), reader.number(1) === 1]
    // The broker would close the connection.
    if (size > 0) this.#context.broker.unsupported('basic.qos prefetch-size')
    // A limit for each consumer also lifts that of the channel.
    this.#prefetch = isGlobal ? { ...this.#prefetch, global: count } : { own: count, global: 0 }
    this.#context.toClient(methodFrame(this.#id, 'basic.qos-ok'))
  }

  /** Returns false if an exclusive consumer rules it out. */
  onConsume(queue: string, args: Buffer): boolean {
    const { broker, replica, toClient, isConcurrent } = this.#context
    const reader = new FieldReader(args).skip(2)
    reader.shortString()
    const tag = reader.shortString() || `amq.ctag-${this.#id}-${++this.#consumerCount}`
    const bits = reader.number(1)
    if (this.#subscriptions.has(tag)) throw new Error(`the consumer tag ${tag} is used twice`)
    for (const { name } of fieldsIn(reader.longString(), 'table'))
      if (name.startsWith('x-')) broker.unsupported(`basic.consume ${queue} ${name}`)
    // The broker would close the connection.
    if (this.#prefetch.global > 0 && broker.topology.isQuorum(queue))
      broker.unsupported(`basic.consume ${queue} quorum, basic.qos global`)
    const acknowledges = (bits & 2) === 0
    const subscription: Subscription = {
      queue,
      replica,
      channel: this,
      acknowledges,
      isExclusive: (bits & 4) !== 0,
      isConcurrent: isConcurrent(),
      // No prefetch limits a consumer that does not acknowledge.
      prefetches: this.#prefetches || !acknowledges,
      prefetchesBeside: () => {
        const atWork = this.#unacknowledged[0]?.message.queue
        const hasOwnLimit = atWork !== queue && this.#prefetch.global !== 1
        return subscription.prefetches || hasOwnLimit ? atWork : undefined
      },
      deliver: (message, isCopy) => this.#deliver(tag, message, isCopy),
    }
    if (!broker.subscribe(subscription)) return false
    this.#subscriptions.set(tag, subscription)
    if ((bits & 8) === 0) toClient(methodFrame(this.#id, 'basic.consume-ok', tag))
    return true
  }

  /** Returns whether the consumer is one of these. */
  onCancel(args: Buffer): boolean {
    const reader = new FieldReader(args)
    const tag = reader.shortString()
    const subscription = this.#subscriptions.get(tag)
    if (subscription === undefined) return false
    this.#subscriptions.delete(tag)
    this.#context.broker.unsubscribe(subscription)
    if (reader.number(1) === 0)
      this.#context.toClient(methodFrame(this.#id, 'basic.cancel-ok', tag))
    return true
  }

  /** Returns whether the method answers open deliveries. The broker refuses any other tag, as it would without a proxy. */
  onAcknowledgement({ name, args }: Method): boolean {
    if (!/^basic\.(ack|nack|reject)$/.test(name)) return false
    const reader = new FieldReader(args)
    const [tag, bits] = [reader.number(8), reader.number(1)]
    const isMultiple = name !== 'basic.reject' && (bits & 1) !== 0
    const answered = this.#unacknowledged.filter(
      (one) => !one.isAnswered && (one.tag === tag || (isMultiple && (tag === 0 || one.tag < tag))),
    )
    const last = answered.at(-1)
    if (last === undefined || (tag !== 0 && tag !== last.tag)) return false
    const requeues = (bits & (name === 'basic.nack' ? 2 : 1)) !== 0
    const type = name === 'basic.ack' ? 'ack' : requeues ? 'requeue' : 'reject'
    const { queue, content } = last.message
    for (const open of answered) open.isAnswered = true
    last.steps.hold(messageStatement(type, queue, content.body), () => {
      const requeue = { isNack: name === 'basic.nack', keepsPlace: !this.#prefetches }
      for (const open of answered) this.#settle(open, type, requeue)
      return { type: 'ok' }
    })
    last.steps.add(() => answered.forEach(({ steps }) => steps.close()))
    return true
  }

  /** A message without an answer goes back to its queue. */
  close(): void {
    for (const one of this.#subscriptions.values()) this.#context.broker.unsubscribe(one)
    this.#subscriptions.clear()
    this.abort(this.#unacknowledged.filter(({ isAnswered }) => !isAnswered))
  }

  /** So does one whose answer is still held. */
  abort(deliveries: readonly Unacknowledged[] = this.#unacknowledged): void {
    for (const open of deliveries) {
      open.steps.close()
      this.#settle(open, 'requeue', { isNack: false, keepsPlace: true })
    }
  }

  #settle(open: Unacknowledged, type: 'ack' | 'requeue' | 'reject', requeue: Requeue): void {
    this.#unacknowledged = this.#unacknowledged.filter((one) => one !== open)
    if (!open.isCopy) this.#context.broker.settle(open.message, type, requeue)
    open.settle()
  }

  #deliver(consumerTag: string, message: Message, isCopy: boolean): Delivery {
    const { queue, content, exchange, routingKey, isRedelivered } = message
    const tag = ++this.#lastTag
    const args = [consumerTag, numberBytes(tag, 8), Number(isRedelivered), exchange, routingKey]
    const head = methodFrame(this.#id, 'basic.deliver', ...args)
    this.#context.toClient(Buffer.concat([head, contentFrames(this.#id, content)]))
    const statement = messageStatement('deliver', queue, content.body)
    if (this.#subscriptions.get(consumerTag)?.acknowledges !== true) {
      if (!isCopy) this.#context.broker.settle(message, 'ack')
      return { statement, reply: { type: 'ok' }, settled: undefined }
    }
    const steps = new StepQueue(this.#context)
    const settled = new Promise<void>((settle) => {
      const open = { tag, message, isCopy, steps, isAnswered: false, settle }
      this.#unacknowledged = [...this.#unacknowledged, open]
    })
    return { statement, reply: { type: 'ok' }, settled, connection: steps }
  }
}
