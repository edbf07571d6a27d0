import type { Socket } from 'node:net'
import type { Reply, Store } from '../statement.ts'
import { ByteQueue } from './byte-queue.ts'
import type { Command, Connection, ProxyListener } from './connection.ts'
import { MysqlProtocol } from './mysql/mysql-protocol.ts'
import type { Protocol, Request } from './protocol.ts'
import { RedisProtocol } from './redis/redis-protocol.ts'
import type { RenewalScripts } from './redis/renewal.ts'

/** Reading stops at these bounds, so a queue exceeds them by at most one chunk or frame. */
const queueLengthMax = 1024
const queueBytesMax = 16 * 2 ** 20
/** Jedis writes a whole pipeline before it reads any reply, so a small bound would deadlock it. */
const unsentBytesMax = 64 * 2 ** 20

interface QueuedCommand extends Command {
  readonly request: Request
  /** What the server gets. */
  bytes: Buffer
  state: Command['state']
  reply: Reply | undefined
  losesReply: boolean
  /** The proxy's own reply, which replaces the server's. */
  ownReply?: () => string
}

/** Joins a client's socket to the server's, and sends the released commands one at a time. */
export class Relay implements Connection {
  readonly store: Store
  readonly queue: QueuedCommand[] = []
  readonly #client: Socket
  readonly #server: Socket
  readonly #listener: ProxyListener
  readonly #onClose: () => void
  readonly #protocol: Protocol
  readonly #fromClient = new ByteQueue()
  readonly #fromServer = new ByteQueue()
  /** The packets of one chunk leave in one write. */
  readonly #toClient: Buffer[] = []
  #queueBytes = 0
  #state: 'connecting' | 'open' | 'closed' = 'connecting'
  #hasClientEnded = false
  #isSending = false

  constructor(
    store: Exclude<Store, 'rabbitmq'>,
    client: Socket,
    server: Socket,
    listener: ProxyListener,
    onClose: () => void,
    renewals: RenewalScripts,
  ) {
    this.store = store
    this.#client = client
    this.#server = server
    this.#listener = listener
    this.#onClose = onClose
    this.#protocol =
      store === 'mysql'
        ? new MysqlProtocol(this.#fromClient, this.#fromServer)
        : new RedisProtocol(this.#fromClient, this.#fromServer, renewals)
    client.on('data', (chunk: Buffer) => this.#onClientData(chunk))
    client.on('end', () => this.#onClientEnd())
    client.on('error', () => this.#onClientError())
    client.on('drain', () => this.#advance())
    server.on('connect', () => this.#onConnect())
    server.on('data', (chunk: Buffer) => this.#onServerData(chunk))
    server.on('end', () => this.#close())
    server.on('error', (error) =>
      this.#state === 'connecting' ? this.#fail(error) : this.#close(),
    )
    server.on('drain', () => this.#advance())
  }

  get threadId(): number | undefined {
    return this.#protocol.threadId
  }

  get isOpening(): boolean {
    return this.#state === 'connecting' || (this.#state === 'open' && this.#protocol.isOpening)
  }

  get isInTransaction(): boolean {
    return this.#protocol.isInTransaction
  }

  get hasSessionLock(): boolean {
    return this.#protocol.hasSessionLock
  }

  cut(): void {
    this.#client.destroy()
    this.#server.destroy()
    this.#close()
  }

  #onConnect(): void {
    this.#state = 'open'
    if (!this.isOpening) this.#listener.onEvent(this, 'login')
    this.#advance()
  }

  #onClientData(chunk: Buffer): void {
    if (this.#state === 'closed') return
    this.#fromClient.push(chunk)
    for (const frame of this.#frames(() => this.#protocol.readClient())) {
      if (frame.type === 'request') this.#enqueue(frame)
      else this.#server.write(frame.bytes)
    }
    this.#advance()
  }

  /** The queue stays, because a server executes what a client wrote before it closed. */
  #onClientEnd(): void {
    this.#hasClientEnded = true
    this.#advance()
  }

  #onClientError(): void {
    if (this.#state !== 'closed' && this.#client.readableLength > 0) {
      this.#fail(new Error('a client went away before its long pipeline was read'))
    } else this.#onClientEnd()
  }

  #onServerData(chunk: Buffer): void {
    if (this.#state === 'closed') return
    this.#fromServer.push(chunk)
    for (const frame of this.#frames(() => this.#protocol.readServer())) {
      if (frame.type === 'retry') this.#server.write(frame.bytes)
      else if (frame.type === 'passthrough') {
        this.#toClient.push(frame.bytes)
        this.#flush()
        if (frame.event !== undefined) this.#listener.onEvent(this, frame.event)
      } else {
        if (this.queue[0]?.losesReply === false) this.#toClient.push(frame.bytes)
        if (frame.reply !== undefined) this.#finish(frame.reply)
      }
    }
    this.#flush()
    this.#advance()
  }

  /** Catches only the parser's errors. Those of the caller's loop, and so the listener's, pass. */
  *#frames<Frame>(read: () => Frame | undefined): Generator<Frame> {
    try {
      while (this.#state !== 'closed') {
        const frame = read()
        if (frame === undefined) return
        yield frame
      }
    } catch (error) {
      this.#fail(error)
    }
  }

  #enqueue(request: Request): void {
    const { queueRead, emptyBytes } = request
    const command: QueuedCommand = {
      request,
      bytes: request.bytes,
      statement: request.statement,
      isBlocking: request.isBlocking,
      queueRead: queueRead && {
        ...queueRead,
        answerEmpty: () => {
          if (command.state === 'held') command.ownReply = queueRead.emptyReply
          command.release()
        },
      },
      releaseAsEmpty:
        emptyBytes &&
        (() => {
          if (command.state === 'held') command.bytes = emptyBytes
          command.release()
        }),
      connection: this,
      state: 'held',
      reply: undefined,
      losesReply: false,
      release: (fault) => {
        if (command.state !== 'held') return
        command.state = 'released'
        command.losesReply = fault === 'lost-reply'
        this.#advance()
      },
    }
    this.queue.push(command)
    this.#queueBytes += request.bytes.length
    this.#listener.onCommand(command)
  }

  #advance(): void {
    if (this.#isSending || this.#state === 'closed') return
    this.#isSending = true
    try {
      this.#sendReleased()
    } finally {
      this.#isSending = false
    }
    this.#applyBackpressure()
    if (!this.#hasClientEnded || this.#state !== 'open') return
    const head = this.queue[0]
    if (head === undefined || (head.state === 'held' && head.isBlocking)) this.#close()
    // The server must learn of the end, or a dead client's BLPOP would take the next element.
    else if (this.isOpening || (head.state === 'sent' && head.isBlocking)) this.#server.end()
  }

  #sendReleased(): void {
    while (!this.isOpening && this.#server.writable) {
      const head = this.queue[0]
      if (head?.state !== 'released') return
      head.state = 'sent'
      if (head.ownReply !== undefined) {
        this.#toClient.push(Buffer.from(head.ownReply()))
        this.#finish({ type: 'nil' })
        continue
      }
      this.#server.write(head.bytes)
      if (!head.request.begin()) this.#finish({ type: 'ok' })
    }
  }

  #applyBackpressure(): void {
    const isFull = this.queue.length >= queueLengthMax || this.#queueBytes >= queueBytesMax
    if (isFull || this.#server.writableNeedDrain) this.#client.pause()
    else this.#client.resume()
    if (this.#client.writable && this.#client.writableLength > unsentBytesMax) this.#server.pause()
    else this.#server.resume()
  }

  #flush(): void {
    const parts = this.#toClient.splice(0)
    if (parts.length > 0 && this.#client.writable) this.#client.write(Buffer.concat(parts))
  }

  #finish(reply: Reply): void {
    this.#flush()
    const command = this.queue[0]
    if (command === undefined) return
    command.reply = reply
    if (command.losesReply) {
      this.#close()
      return
    }
    this.queue.shift()
    this.#queueBytes -= command.request.bytes.length
    command.state = 'done'
    this.#listener.onDone(command)
  }

  #fail(error: unknown): void {
    this.#listener.onUnreadable(
      `${this.store}: ${error instanceof Error ? error.message : String(error)}`,
    )
    this.cut()
  }

  /** Unlike `cut`, it delivers what has been written to either side. */
  #close(): void {
    if (this.#state === 'closed') return
    this.#state = 'closed'
    this.#client.resume().destroySoon()
    this.#server.resume().destroySoon()
    this.#onClose()
    const commands = this.queue.splice(0)
    for (const command of commands) {
      command.state = 'done'
      command.reply ??= { type: 'closed' }
    }
    for (const command of commands) this.#listener.onDone(command)
    this.#listener.onEvent(this, 'close')
  }
}
