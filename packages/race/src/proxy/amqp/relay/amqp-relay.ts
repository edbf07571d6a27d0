import type { Socket } from 'node:net'
import { messageOf } from '@lockstep/process/async'
import type { Broker } from '../../../stores/rabbitmq/broker.ts'
import { loginArguments } from '../../../stores/rabbitmq/client.ts'
import { ByteQueue, checkFrameSize } from '../../byte-queue.ts'
import type { Connection, ProxyListener } from '../../connection.ts'
import { Channel, type ChannelContext } from './channel.ts'
import { FieldReader, fieldsIn, textIn } from '../fields.ts'
import { type Method, MethodReader, methodFrame, protocolHeader, reasonOf } from '../frames.ts'
import { StepQueue } from './step-queue.ts'

/** What the connections of one replica share. */
export interface AmqpContext {
  readonly broker: Broker
  readonly replica: number
  readonly listener: ProxyListener
  readonly connections: Set<Connection>
}

/** Joins a client's socket to RabbitMQ's, and hands each method to its channel. */
export class AmqpRelay {
  readonly #client: Socket
  readonly #server: Socket
  readonly #context: ChannelContext
  /** Channel 0, which is the connection's own. */
  readonly #control: StepQueue
  readonly #channels = new Map<number, Channel>()
  /** Also those that have closed, but whose acknowledgement is still held. */
  readonly #all = new Set<Channel>()
  #hasGreeted = false
  #platform: string | undefined
  /** The bytes of the client that its channels have not passed on. */
  #heldBytes = 0

  constructor(client: Socket, server: Socket, shared: AmqpContext) {
    this.#client = client
    this.#server = server
    this.#context = {
      ...shared,
      isConcurrent: () => this.#platform !== 'Java',
      toClient: (bytes) => void (client.writable && client.write(bytes)),
      toServer: (bytes) => void (server.writable && server.write(bytes)),
      cut: () => this.#cut(),
      fail: (error) => this.#fail(error),
    }
    this.#control = new StepQueue(this.#context)
    this.#follow(client, (method) => this.#onClientMethod(method))
    this.#follow(server, (method) => this.#onServerMethod(method))
    // The broker handles what a client wrote before it went away.
    for (const event of ['end', 'error'])
      client.on(event, () => this.#afterChannels(() => this.#close()))
    server.on('error', () => this.#close()).on('end', () => this.#close())
    shared.listener.onEvent(this.#control, 'open')
  }

  #follow(socket: Socket, onMethod: (method: Method) => void): void {
    const queue = new ByteQueue()
    const reader = new MethodReader(queue)
    socket.on('data', (chunk: Buffer) => {
      if (this.#control.isClosed) return
      queue.push(chunk)
      try {
        if (socket === this.#client && !this.#greet(queue)) return
        for (let method = reader.take(); method && !this.#control.isClosed; method = reader.take())
          onMethod(method)
      } catch (error) {
        this.#fail(error)
      }
    })
  }

  /** Returns whether the protocol header has passed. */
  #greet(queue: ByteQueue): boolean {
    if (this.#hasGreeted || queue.length < protocolHeader.length) return this.#hasGreeted
    if (!queue.take(protocolHeader.length).equals(protocolHeader))
      throw new Error('the client speaks TLS, or another protocol than AMQP 0-9-1')
    this.#context.toServer(protocolHeader)
    return (this.#hasGreeted = true)
  }

  #onClientMethod(method: Method): void {
    const { channel: id, name, bytes } = method
    const { broker, toServer } = this.#context
    if (id === 0) {
      if (name === 'connection.close') return this.#afterChannels(() => toServer(bytes))
      // The service keeps its own virtual host, and on a throwaway broker its own user.
      if (name === 'connection.open') {
        broker.onOpen(new FieldReader(method.args).shortString())
        return toServer(methodFrame(0, name, broker.address.database, '', 0))
      }
      if (name !== 'connection.start-ok') return toServer(bytes)
      const properties = new FieldReader(method.args).longString()
      this.#platform = textIn(fieldsIn(properties, 'table'), 'platform')
      if (broker.topology.isShared) return toServer(bytes)
      return toServer(methodFrame(0, name, ...loginArguments(broker.address, properties)))
    }
    if (name === 'channel.open' && this.#channels.get(id)?.steps.isClosed !== false) {
      for (const one of this.#all) if (one.isOver) this.#all.delete(one)
      const opened = new Channel(id, this.#context)
      this.#channels.set(id, opened)
      this.#all.add(opened)
    }
    const channel = this.#channels.get(id)
    if (channel === undefined) throw new Error(`${name} came on a channel that is not open`)
    checkFrameSize((this.#heldBytes += bytes.length))
    channel.fromClient(method)
    void channel.steps.idle.then(() => (this.#heldBytes -= bytes.length))
  }

  #onServerMethod(method: Method): void {
    const { broker, listener, toClient } = this.#context
    const channel = this.#channels.get(method.channel)
    if (channel !== undefined) return channel.fromServer(method)
    toClient(method.bytes)
    if (method.name === 'connection.open-ok') listener.onEvent(this.#control, 'login')
    if (method.name === 'connection.close') broker.unsupported(reasonOf(method))
  }

  #afterChannels(task: () => void): void {
    const idle = Promise.all([...this.#channels.values()].map(({ steps }) => steps.idle))
    void idle.then(task)
  }

  #fail(error: unknown): void {
    this.#context.broker.unsupported(messageOf(error))
    this.#cut()
  }

  #cut(): void {
    this.#client.destroy()
    this.#server.destroy()
    for (const channel of this.#all) channel.abort()
    this.#close()
  }

  /** Unlike `cut`, it delivers what has been written to either side. */
  #close(): void {
    if (this.#control.isClosed) return
    this.#client.destroySoon()
    this.#server.destroySoon()
    for (const channel of this.#all) channel.close()
    this.#control.close()
    this.#context.listener.onEvent(this.#control, 'close')
  }
}
