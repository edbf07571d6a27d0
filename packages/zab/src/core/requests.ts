import type { Message, NodeId } from '@lockstep/process'
import type { Load } from './admission.ts'
import type { ZabConfig } from './config.ts'
import type { ClientResult, Read, RefusalCode, Write } from './messages.ts'
import type { Backstage, Front } from './front.ts'
import type { NodeContext } from './node-context.ts'
import { OpenRequests } from './open-requests.ts'
import type { Delivered, Replica } from './replica.ts'
import type { Rules } from './rules.ts'
import type { Settlement } from './settled.ts'
import { isFromClient } from './validate.ts'
import type { Zab } from './zab.ts'

/** A client that uses this server. */
interface Connection {
  readonly client: NodeId
  /** The last question that this server took. A lower number is a copy from the network. */
  lastId: number
  readonly load: Load
}

/** A client that waits for its operation. */
interface Waiting {
  readonly client: NodeId
  readonly id: number
}

/**
 * The clients of one server.
 *
 * A client connects first. A copy of its operation that the network made can then do nothing: this
 * server knows the numbers that it took, and a server that started again does not know the connection.
 */
export class Requests implements Front {
  readonly #context: NodeContext
  readonly #config: ZabConfig
  readonly #rules: Rules
  readonly #zab: Zab
  readonly #replica: Replica
  /** By number, the one that was silent longest first. */
  readonly #connections = new Map<number, Connection>()
  readonly #waiting: OpenRequests<Waiting>

  constructor(stage: Backstage) {
    const { context, config, rules, zab, replica } = stage
    this.#context = context
    this.#config = config
    this.#rules = rules
    this.#zab = zab
    this.#replica = replica
    this.#waiting = new OpenRequests(stage)
  }

  /** How many operations wait for an answer. */
  get open(): number {
    return this.#waiting.size
  }

  receive(from: NodeId, message: Message): boolean {
    if (!isFromClient(message)) return false
    if (message.type === 'Write') this.#write(from, message)
    else if (!this.#zab.isServing) this.#refuse(from, message.id, 'not-serving')
    else if (message.type === 'Connect') this.#connect(from, message.id)
    else this.#read(from, message)
    return true
  }

  /** Answers the clients whose operations were applied. */
  answer(delivered: readonly Delivered[]): void {
    for (const { txn, value } of delivered) {
      const { origin, zxid } = txn
      if (origin?.server !== this.#context.id) continue
      this.#settle(origin.request, { type: 'ok', value, zxid })
    }
  }

  /** The leader did not take an operation, or it changes nothing. */
  settle(one: Settlement): void {
    const { zxid } = this.#replica.applied
    if (one.type === 'Declined') this.#settle(one.request, { type: 'refused', code: one.code })
    else this.#settle(one.request, { type: 'ok', value: null, zxid })
  }

  /** The server lost its leader. Nobody knows what becomes of the open operations. */
  leave(): void {
    for (const request of this.#waiting.abandoned()) this.#settle(request, { type: 'unknown' })
  }

  #connect(client: NodeId, id: number): void {
    const connection = this.#waiting.nextNumber()
    this.#connections.set(connection, { client, lastId: id, load: { count: 0, bytes: 0 } })
    const [oldest] = this.#connections.keys()
    if (this.#connections.size > this.#config.connectionsMax && oldest !== undefined) {
      this.#connections.delete(oldest)
    }
    this.#reply(client, id, { type: 'connected', connection })
  }

  #read(from: NodeId, { id, seen, query }: Read): void {
    const { zxid } = this.#replica.applied
    if (!this.#replica.isQuery(query)) return this.#refuse(from, id, 'bad-operation')
    if (!this.#rules.mayRead(zxid, seen)) return this.#refuse(from, id, 'behind')
    this.#reply(from, id, { type: 'ok', value: this.#replica.query(query), zxid })
  }

  #write(from: NodeId, { id, connection: number, op }: Write): void {
    const connection = this.#connections.get(number)
    if (connection?.client !== from) return this.#refuse(from, id, 'not-connected')
    if (id <= connection.lastId) return
    // From now on a copy of this message does nothing, also if the operation is refused.
    connection.lastId = id
    this.#connections.delete(number)
    this.#connections.set(number, connection)
    const code = this.#waiting.submit(op, connection.load, { client: from, id })
    if (code !== undefined) this.#refuse(from, id, code)
  }

  #settle(request: number, result: ClientResult): void {
    const waiting = this.#waiting.take(request)
    if (waiting === undefined) return
    this.#reply(waiting.client, waiting.id, result)
  }

  #refuse(client: NodeId, id: number, code: RefusalCode): void {
    this.#reply(client, id, { type: 'refused', code })
  }

  #reply(to: NodeId, re: number, result: ClientResult): void {
    this.#context.send(to, { type: 'ClientReply', re, result })
  }
}
