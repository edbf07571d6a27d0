import type { Reply } from '../../../statement.ts'
import { emptyTable, reserved } from '../../../stores/rabbitmq/client.ts'
import { oneLine } from '../../text.ts'
import { ChannelConsumer, type ConsumerContext } from './channel-consumer.ts'
import { declarationOf, namesIn, targetsOf, ttlMsMin } from '../declarations.ts'
import { FieldReader, numberBytes } from '../fields.ts'
import { type Method, type MethodName, methodFrame, reasonOf } from '../frames.ts'
import { messageStatement } from '../message-statement.ts'
import { timingOf } from '../properties.ts'
import { StepQueue } from './step-queue.ts'

/** What the channels of one socket share. */
export interface ChannelContext extends ConsumerContext {
  readonly toServer: (bytes: Buffer) => void
}

/** These pass, but the search cannot order what they do. */
const unsupported = /^(tx\.select|basic\.(get|recover|recover-async)|channel\.flow)$/

/** One channel of the service. Publishing is a step, and the broker never learns of its consumers. */
export class Channel {
  readonly steps: StepQueue
  readonly #id: number
  readonly #context: ChannelContext
  readonly #consumer: ChannelConsumer
  /** The broker's replies that go to the proxy first. They get undefined if the channel closes. */
  readonly #awaited = new Map<MethodName | 'heartbeat', (method?: Method) => void>()
  #confirms = false
  /** Why the broker has returned the message in flight. */
  #returned: string | undefined
  /** An empty name stands for this queue. */
  #lastQueue = ''

  constructor(id: number, context: ChannelContext) {
    this.#id = id
    this.#context = context
    this.steps = new StepQueue(context)
    this.#consumer = new ChannelConsumer(id, context)
  }

  get isOver(): boolean {
    return this.steps.isClosed && !this.#consumer.isBusy
  }

  fromClient(method: Method): void {
    const { name, bytes } = method
    if (this.steps.isClosed) {
      // After its own close, the broker discards everything else too.
      if (name.startsWith('channel.close')) this.#context.toServer(bytes)
    } else if (name === 'basic.publish') this.#holdPublish(method)
    else if (!this.#consumer.onAcknowledgement(method)) this.steps.add(() => this.#pass(method))
  }

  fromServer(method: Method): void {
    const { name, bytes } = method
    const resolve = this.#awaited.get(name)
    if (resolve !== undefined) return resolve(method)
    this.#context.toClient(bytes)
    if (name === 'basic.deliver') this.#context.broker.unsupported(name)
    if (name === 'basic.return') this.#returned = reasonOf(method)
    if (name !== 'channel.close') return
    const reason = reasonOf(method)
    // On a throwaway broker, the proxy has replaced the user that this property must name.
    if (reason.includes('user_id property')) this.#context.broker.unsupported(reason)
    this.close({ type: 'error', text: oneLine(reason) })
  }

  /** An acknowledgement that has arrived still counts. */
  close(reply?: Reply): void {
    this.#consumer.close()
    this.steps.close(reply)
    for (const resolve of this.#awaited.values()) resolve()
  }

  abort(): void {
    this.#consumer.abort()
    this.close()
  }

  #holdPublish(method: Method): void {
    const { broker, toClient, toServer } = this.#context
    const reader = new FieldReader(method.args).skip(2)
    const [exchange, key] = [reader.shortString(), reader.shortString()]
    const name = exchange === '' ? key : `${exchange}/${key}`
    const statement = messageStatement('publish', name, method.content?.body ?? Buffer.alloc(0))
    const ttlMs = method.content && timingOf(method.content.properties).ttlMs
    if (ttlMs !== undefined && ttlMs < ttlMsMin)
      broker.unsupported(`basic.publish ${name} expiration ${ttlMs}`)
    this.steps.hold(statement, async (losesReply) => {
      await broker.topology.check(targetsOf(method, broker.topology.queues.values()))
      this.#returned = undefined
      const confirmed = this.#confirms ? this.#expect('basic.ack', 'basic.nack') : undefined
      toServer(method.bytes)
      const [confirm] = await Promise.all([confirmed, this.#roundTrip()])
      broker.onPublish()
      if (confirm !== undefined && !losesReply) toClient(confirm.bytes)
      const refusal = confirm?.name === 'basic.nack' ? confirm.name : this.#returned
      return refusal === undefined ? { type: 'ok' } : { type: 'value', text: oneLine(refusal) }
    })
  }

  async #pass(method: Method): Promise<void> {
    const { broker, replica, toServer } = this.#context
    const { name, args, bytes } = method
    if (name === 'basic.qos') return this.#consumer.onQos(args)
    if (name === 'basic.cancel' && this.#consumer.onCancel(args)) return
    const names = namesIn(method)
    await broker.topology.check(names)
    if (this.steps.isClosed) return
    const queue = names.find(({ kind }) => kind === 'queue')?.name || this.#lastQueue
    const change = broker.routing.follow(method, replica, this.#lastQueue)
    if (change !== undefined) broker.unsupported(change)
    if (name === 'queue.declare') return this.#declare(method)
    if (name === 'basic.consume' && broker.topology.queues.has(queue))
      return this.#consumer.onConsume(queue, args) ? undefined : this.#refuseConsumer(queue)
    if (name === 'basic.consume' && queue.startsWith('amq.rabbitmq.'))
      broker.unsupported(`${name} ${queue}`)
    if (unsupported.test(name)) broker.unsupported(name)
    if (name === 'exchange.declare' && args.includes('x-delayed-message'))
      broker.unsupported(`${name} x-delayed-message`)
    if (name === 'queue.purge' || name === 'queue.delete') await broker.beforeRemoval(name, queue)
    if (name === 'confirm.select') this.#confirms = true
    toServer(bytes)
    if (name === 'channel.close') this.close()
  }

  /** The broker must close its side of the channel too. It does so when it is asked for a queue that cannot exist. */
  async #refuseConsumer(queue: string): Promise<void> {
    const { broker, toClient, toServer } = this.#context
    const closed = this.#expect('channel.close')
    toServer(methodFrame(this.#id, 'basic.consume', reserved, 'amq.missing', '', 0, emptyTable))
    const close = await closed
    if (close === undefined) return
    const reason = `ACCESS_REFUSED - queue '${queue}' in vhost '${broker.address.database}' in exclusive use`
    const text = Buffer.byteLength(reason) > 255 ? 'ACCESS_REFUSED - in exclusive use' : reason
    // The last four bytes name the method that failed.
    toClient(
      methodFrame(this.#id, 'channel.close', numberBytes(403, 2), text, close.args.subarray(-4)),
    )
    this.close({ type: 'error', text: oneLine(`403 ${text}`) })
  }

  async #declare(method: Method): Promise<void> {
    const { broker, toClient, toServer } = this.#context
    const declaration = declarationOf(method)
    const declared = declaration.noWait ? undefined : this.#expect('queue.declare-ok')
    toServer(method.bytes)
    const reply = await (declared ?? this.#roundTrip())
    if (reply === undefined) return
    const queue = declared ? new FieldReader(reply.args).shortString() : declaration.name
    this.#lastQueue = queue
    if (!declaration.isPassive) broker.onDeclare({ ...declaration, name: queue })
    // The broker counts neither the messages that the search holds, nor the consumers.
    const counts = broker.countsOf(queue).map((count) => numberBytes(count, 4))
    if (declared) toClient(methodFrame(this.#id, 'queue.declare-ok', queue, ...counts))
  }

  /** Its reply shows that the broker has routed all that came before. A prefetch has no effect without consumers. */
  #roundTrip(): Promise<Method | undefined> {
    this.#context.toServer(methodFrame(this.#id, 'basic.qos', Buffer.alloc(7)))
    return this.#expect('basic.qos-ok')
  }

  async #expect(...names: readonly MethodName[]): Promise<Method | undefined> {
    if (this.steps.isClosed) return undefined
    const reply = await new Promise<Method | undefined>((resolve) => {
      for (const name of names) this.#awaited.set(name, resolve)
    })
    for (const name of names) this.#awaited.delete(name)
    return reply
  }
}
