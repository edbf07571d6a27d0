import type { Reply } from '../../statement.ts'
import type { ByteQueue } from '../byte-queue.ts'
import type { Passthrough, Protocol, ReplyPart, Request } from '../protocol.ts'
import { plainGreeting, plainResponse } from './handshake.ts'
import { headerBytes, marker, type Packet, takePacket } from './packet.ts'
import type { Prompt } from './responses.ts'
import { type Exchange, Session } from './session.ts'

const queryCode = 0x03
/** By a statement's first word, a query whose reply looks as if that statement had matched no row. */
const emptyQueries = new Map([
  ['select', queryOf('select 1 from dual where false')],
  ['update', queryOf('do 0')],
  ['delete', queryOf('do 0')],
])

/** The client/server protocol of MySQL and MariaDB. */
export class MysqlProtocol implements Protocol {
  threadId: number | undefined
  readonly #fromClient: ByteQueue
  readonly #fromServer: ByteQueue
  readonly #session = new Session()
  #phase: 'greeting' | 'response' | 'authentication' | 'command' = 'greeting'
  #inFlight: Exchange | undefined
  #prompt: Prompt

  constructor(fromClient: ByteQueue, fromServer: ByteQueue) {
    this.#fromClient = fromClient
    this.#fromServer = fromServer
  }

  get isOpening(): boolean {
    return this.#phase !== 'command'
  }

  get isInTransaction(): boolean {
    return this.#session.status.has('inTransaction')
  }

  get hasSessionLock(): boolean {
    return this.#session.locks.hasAny
  }

  readClient(): Request | Passthrough | undefined {
    if (this.#phase === 'greeting')
      throw new Error("the client did not wait for the server's greeting")
    const packet = takePacket(this.#fromClient)
    if (packet === undefined) return undefined
    const { bytes, payload, sequenceId } = packet
    if (this.#phase === 'response') {
      this.#phase = 'authentication'
      return { type: 'passthrough', bytes: plainResponse(packet) }
    }
    // The sequence id of a long file wraps around to 0, so only an empty packet tells its end.
    if (this.#prompt === 'file') {
      if (payload.length === 0) this.#prompt = undefined
      return { type: 'passthrough', bytes }
    }
    if (sequenceId === 0) return this.#requestOf(packet)
    if (this.isOpening || this.#prompt === 'authentication') return { type: 'passthrough', bytes }
    throw new Error('the client sent a packet out of order')
  }

  readServer(): ReplyPart | Passthrough | undefined {
    const packet = takePacket(this.#fromServer)
    if (packet === undefined) return undefined
    const { bytes, payload } = packet
    const exchange = this.#inFlight
    if (exchange === undefined) return this.#outsideOfCommand(packet)
    this.#prompt = undefined
    const reply = this.#follow(exchange, payload)
    if (this.#prompt !== undefined) return { type: 'passthrough', bytes }
    if (reply === undefined) return { type: 'reply', bytes, reply }
    this.#inFlight = undefined
    return { type: 'reply', bytes, reply: this.#session.onReply(exchange, reply) }
  }

  #requestOf({ bytes, payload }: Packet): Request {
    const exchange = this.#session.onCommand(payload)
    const begin = (): boolean => {
      if (exchange.response === undefined) return false
      exchange.response.next()
      this.#inFlight = exchange
      return true
    }
    const { statement } = exchange
    const emptyBytes =
      payload[0] === queryCode ? emptyQueries.get(exchange.tokens?.[0]?.word ?? '') : undefined
    return { type: 'request', bytes, emptyBytes, statement, isBlocking: false, begin }
  }

  #follow({ statement, response }: Exchange, payload: Buffer): Reply | undefined {
    if (payload[0] === marker.error)
      return this.#session.status.onError(payload, statement.kind !== 'session')
    const step = response?.next(payload)
    if (step?.done === true) return step.value
    this.#prompt = step?.value
    return undefined
  }

  #outsideOfCommand(packet: Packet): Passthrough {
    const { bytes, payload } = packet
    // The server says why it closes: too many connections, a wrong password, or an idle timeout.
    if (payload[0] === marker.error) return { type: 'passthrough', bytes }
    if (this.#phase === 'command')
      throw new Error('MySQL sent a reply while no command was pending')
    if (this.#phase === 'greeting') {
      const greeting = plainGreeting(packet)
      this.threadId = greeting.threadId
      this.#phase = 'response'
      return { type: 'passthrough', bytes: greeting.bytes }
    }
    if (payload[0] !== marker.ok) return { type: 'passthrough', bytes }
    this.#session.status.onOk(payload)
    this.#phase = 'command'
    return { type: 'passthrough', bytes, event: 'login' }
  }
}

function queryOf(sql: string): Buffer {
  const header = Buffer.alloc(headerBytes)
  header.writeUIntLE(1 + sql.length, 0, 3)
  return Buffer.concat([header, Buffer.of(queryCode), Buffer.from(sql)])
}
