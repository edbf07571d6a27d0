import type { Message, NodeId } from '@lockstep/process'
import type { Load } from './admission.ts'
import type { ZabConfig } from './config.ts'
import type { ClientResult, Read, RefusalCode, Write } from './messages.ts'
import type { ServerContext, RequestProcessor } from './request-processor.ts'
import type { NodeContext } from './node-context.ts'
import { OutstandingRequests } from './outstanding-requests.ts'
import type { Delivered, Replica } from './replica.ts'
import type { Rules } from './rules.ts'
import type { NonTxnOutcome } from './non-txn-outcomes.ts'
import { isFromClient } from './validate.ts'
import type { Zab } from './zab.ts'

/** A client that uses this server. */
interface Connection {
  readonly client: NodeId
  /** The last accepted request ID. An ID up to this one is a duplicate. */
  lastId: number
  readonly load: Load
}

/** A client that waits for its operation. */
interface Pending {
  readonly client: NodeId
  readonly id: number
}

/**
 * The request processor for `ZabClient`.
 *
 * A client connects first, which makes duplicated messages harmless: this server knows the request IDs that
 * it accepted, and a restarted server does not know the connection.
 */
export class Requests implements RequestProcessor {
  readonly #context: NodeContext
  readonly #config: ZabConfig
  readonly #rules: Rules
  readonly #zab: Zab
  readonly #replica: Replica
  /** By connection ID, least recently active first. */
  readonly #connections = new Map<number, Connection>()
  readonly #outstanding: OutstandingRequests<Pending>

  constructor(serverContext: ServerContext) {
    const { context, config, rules, zab, replica } = serverContext
    this.#context = context
    this.#config = config
    this.#rules = rules
    this.#zab = zab
    this.#replica = replica
    this.#outstanding = new OutstandingRequests(serverContext)
  }
  get open(): number {
    return this.#outstanding.size
  }

  receive(from: NodeId, message: Message): boolean {
    if (!isFromClient(message)) return false
    if (message.type === 'Write') this.#write(from, message)
    else if (!this.#zab.isServing) this.#refuse(from, message.id, 'not-serving')
    else if (message.type === 'Connect') this.#connect(from, message.id)
    else this.#read(from, message)
    return true
  }

  /** Responds to the clients whose operations were applied. */
  onDelivered(delivered: readonly Delivered[]): void {
    for (const { txn, value } of delivered) {
      const { origin, zxid } = txn
      if (origin?.server !== this.#context.id) continue
      this.#settle(origin.request, { type: 'ok', value, zxid })
    }
  }

  /** The leader rejected an operation, or it changes nothing. */
  onOutcome(one: NonTxnOutcome): void {
    const { zxid } = this.#replica.applied
    if (one.type === 'Declined') this.#settle(one.request, { type: 'refused', code: one.code })
    else this.#settle(one.request, { type: 'ok', value: null, zxid })
  }
  onLeaderLost(): void {
    for (const request of this.#outstanding.abandoned()) this.#settle(request, { type: 'unknown' })
  }

  #connect(client: NodeId, id: number): void {
    const connection = this.#outstanding.nextId()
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
    // From now on a duplicate of this message is ignored, even if the operation is refused.
    connection.lastId = id
    this.#connections.delete(number)
    this.#connections.set(number, connection)
    const code = this.#outstanding.submit(op, connection.load, { client: from, id })
    if (code !== undefined) this.#refuse(from, id, code)
  }

  #settle(request: number, result: ClientResult): void {
    const pending = this.#outstanding.take(request)
    if (pending === undefined) return
    this.#reply(pending.client, pending.id, result)
  }

  #refuse(client: NodeId, id: number, code: RefusalCode): void {
    this.#reply(client, id, { type: 'refused', code })
  }

  #reply(to: NodeId, re: number, result: ClientResult): void {
    this.#context.send(to, { type: 'ClientReply', re, result })
  }
}
