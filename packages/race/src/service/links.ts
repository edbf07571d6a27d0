import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { messageOf } from '@lockstep/process/async'
import type { Cleanup } from '../processes/cleanup.ts'
import type { Command, Connection, Proxy, ProxyListener } from '../proxy/connection.ts'
import { AmqpRelay } from '../proxy/amqp/relay/amqp-relay.ts'
import { listen, startProxy } from '../proxy/proxy.ts'
import type { RenewalScripts } from '../proxy/redis/renewal.ts'
import type { Queues } from '../queues/queues.ts'
import { RaceError } from '../race-error.ts'
import type { Store } from '../statement.ts'
import type { Address } from '../stores/address.ts'
import type { Broker } from '../stores/rabbitmq/broker.ts'
import { missingRedis } from '../stores/redis/throwaway.ts'
import type { Servers } from '../stores/servers.ts'
import type { Replica } from './deployment.ts'
import type { Wiring } from './environment.ts'
import { Evidence } from './evidence.ts'
import type { Observations } from './observations.ts'

const unobservedMax = 10_000

/** What the links of all replicas share. */
export interface LinkContext {
  readonly servers: Servers
  readonly queues: Queues
  readonly cleanup: Cleanup
  readonly unreadable: Set<string>
  readonly observations: Observations
  readonly renewals: RenewalScripts
  /** Whether the service connects straight to the servers. */
  readonly isDirect: boolean
  /** Whether each login to MySQL is checked, because the server has other people's data. */
  readonly checksLogins: boolean
  /** Aborted with the reason if the service does something that must end the search. */
  readonly failure: AbortController
}

/** One replica's proxies to the servers. They tell the stores what the service creates, and the listener all else. */
export class Links implements ProxyListener {
  listener: Replica['listener']
  /** That of the latest request or start. It goes on collecting, because output can trail a response. */
  evidence: Evidence = new Evidence()
  /** The servers to which the current process has logged in. */
  readonly reached: Set<Store> = new Set()
  /** By shape, the latest command that passed without a listener. */
  readonly unobserved: Map<string, Pick<Command, 'statement' | 'reply'>> = new Map()
  readonly #index: number
  readonly #context: LinkContext
  readonly #proxies: Proxy[] = []
  /** The connections whose login is being checked, with the commands that wait for it. */
  readonly #unchecked = new Map<Connection, Command[]>()

  constructor(index: number, context: LinkContext) {
    this.#index = index
    this.#context = context
  }

  get connections(): readonly Connection[] {
    return this.#proxies.flatMap(({ connections }) => [...connections])
  }

  /** Resolves with the addresses for the service. */
  async open(): Promise<Pick<Wiring, Store>> {
    const { mysql, redis, rabbitmq } = this.#context.servers
    return {
      mysql: await this.#link('mysql', mysql.address),
      redis: redis ? await this.#link('redis', redis.address) : await this.#standInForRedis(),
      rabbitmq: rabbitmq && (await this.#linkBroker(rabbitmq)),
    }
  }

  onCommand(command: Command): void {
    const waiting = this.#unchecked.get(command.connection)
    if (waiting !== undefined) return void waiting.push(command)
    const { statement, connection } = command
    const { mysql, redis } = this.#context.servers
    if (statement.store === 'redis') redis?.onCommand(statement)
    else if (statement.store === 'mysql') {
      const objection = mysql.objectionToStatement(statement)
      if (objection !== undefined) return this.#refuse(connection, objection)
    }
    mysql.footprint.record(statement, connection)
    const isStarting = this.listener === undefined
    if (this.#context.queues.redis?.onCommand(this.#index, command, isStarting)) return
    if (this.listener === undefined) command.release()
    else this.listener.onCommand(command)
  }

  onDone(command: Command): void {
    const { statement, reply, connection } = command
    if (this.#unchecked.has(connection)) return
    this.#context.servers.mysql.footprint.record(statement, connection)
    this.evidence.onReply(statement, reply)
    if (statement.store === 'mysql')
      this.#context.observations.isolation?.onReply(reply, connection.isInTransaction)
    if (statement.store === 'mysql' && (reply?.type === 'ok' || reply?.type === 'changed'))
      this.#context.servers.mysql.onExecuted(statement)
    if (this.#context.queues.redis?.onDone(command)) return
    if (this.listener !== undefined) return this.listener.onDone(command)
    if (this.unobserved.size < unobservedMax)
      this.unobserved.set(statement.shape, { statement, reply })
  }

  onEvent(connection: Connection, event: Parameters<ProxyListener['onEvent']>[1]): void {
    if (event === 'login') {
      if (connection.store === 'mysql' && this.#context.checksLogins)
        void this.#checkLogin(connection)
      else this.reached.add(connection.store)
    }
    this.listener?.onEvent(connection, event)
  }

  onUnreadable(reason: string): void {
    this.#context.unreadable.add(reason)
  }

  async #checkLogin(connection: Connection): Promise<void> {
    const { servers } = this.#context
    const waiting: Command[] = []
    this.#unchecked.set(connection, waiting)
    const objection = await servers.mysql
      .objectionToLogin(connection.threadId ?? 0)
      .catch(messageOf)
    if (objection !== undefined) this.#refuse(connection, objection)
    else if (this.connections.includes(connection)) this.reached.add('mysql')
    this.#unchecked.delete(connection)
    for (const command of waiting) if (command.state === 'held') this.onCommand(command)
  }

  #refuse(connection: Connection, objection: string): void {
    this.#context.failure.abort(new RaceError('not-connected', objection))
    connection.cut()
  }

  async #linkBroker(broker: Broker): Promise<Address> {
    const { address } = broker
    if (this.#context.isDirect) return address
    const shared = { broker, replica: this.#index, listener: this }
    const proxy = await listen(
      'rabbitmq',
      address,
      this,
      (client, server, connections) =>
        void new AmqpRelay(client, server, { ...shared, connections }),
    )
    return this.#addressOf(proxy, address)
  }

  async #link(store: 'mysql' | 'redis', server: Address): Promise<Address> {
    if (this.#context.isDirect) return server
    return this.#addressOf(await startProxy(store, server, this, this.#context.renewals), server)
  }

  #addressOf(proxy: Proxy, server: Address): Address {
    this.#proxies.push(proxy)
    this.#context.cleanup.defer(() => proxy.close())
    return { ...server, host: '127.0.0.1', port: proxy.port }
  }

  /** Without an address, a service that does need Redis would fall back to its usual one. */
  async #standInForRedis(): Promise<Address> {
    const { cleanup, failure } = this.#context
    const server = createServer((socket) => {
      socket.destroy()
      failure.abort(missingRedis())
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    cleanup.defer(() => void server.close())
    const { address: host, port } = server.address() as AddressInfo
    return { host, port, user: '', password: '', database: '' }
  }
}
