// Over 450 lines: the order of a connection's replies rests on all of these steps together.
/**
 * The request processor for ZooKeeper's clients. It does no I/O: bytes come in through `received`, and go out
 * through each connection's `Socket`.
 *
 * A connection's replies are in request order, without a reorder queue:
 *
 * 1. Writes are pipelined to the leader, which keeps their order. Each becomes a transaction, even if it
 *    fails, so their replies come in order too.
 * 2. Any other request waits until those writes complete. So a client reads its own writes.
 * 3. No request starts before its predecessor. The rest stay in the socket, so overload causes backpressure
 *    instead of errors.
 *
 * ZooKeeper's protocol cannot express an unknown outcome. The server closes the connection instead, which
 * clients report as a connection loss. Their sessions continue elsewhere.
 */
import { randomBytes } from 'node:crypto'
import type { GatewayNode } from '@lockstep/host'
import { assert, type Milliseconds } from '@lockstep/process'
import { isPipelineFull } from '../../../core/admission.ts'
import type { ServerContext, RequestProcessor } from '../../../core/request-processor.ts'
import { OutstandingRequests } from '../../../core/outstanding-requests.ts'
import type { Delivered } from '../../../core/replica.ts'
import type { NonTxnOutcome } from '../../../core/non-txn-outcomes.ts'
import {
  compareZxids,
  isSameZxid,
  noZxid,
  type Zxid,
  zxidHex,
  zxidText,
} from '../../../core/zxid.ts'
import type { TreeChange } from '../../../tree/change.ts'
import { type Applied, TreeMachine } from '../../../tree/machine.ts'
import type { DueOperation, TreeResponse, TreeOperation } from '../../../tree/operation.ts'
import { Scheduler } from '../../../tree/serving/scheduler.ts'
import type { SessionId } from '../../../tree/znode.ts'
import type { ClientPortSettings } from '../settings.ts'
import { MalformedError } from '../wire/jute.ts'
import { expired, parseZxid, passwordBytes } from '../wire/replies.ts'
import type { Connect } from '../wire/requests.ts'
import {
  type ParsedRequest,
  type AttachedSession,
  Connection,
  type SharedState,
  type Socket,
} from './connection.ts'
import { runFourLetterWord, type HostInfo } from './four-letter-words.ts'
import { HardQuotas } from './hard-quotas.ts'
import { isLost } from './lost-zxid.ts'
import { type Forwarded, isForwarded, serve, type LocalState } from './local.ts'
import { reserved } from './reserved.ts'
import { sessionHex } from './display.ts'
import { Traffic } from './traffic.ts'
import { ZooKeeperWatchManager } from './watch-manager.ts'
import { beyondLimit, type Plan, planOf, replyOf, type WriteRequest } from './writes.ts'

/** The timer that tells the leader which sessions are alive. */
const clientsTimer = 'zookeeper clients'

const handshakeMs: Milliseconds = 10_000

/** The maximum number of in-flight writes per connection. */
const inFlightMax = 1000

/** A blocked connection is still read until this much is buffered. */
const bufferedBytesMax = 64 * 1024

/** While a client has this much to read, its requests wait. */
const stalledBytes = 1024 * 1024

/** Events cannot wait. A client that leaves this much unread loses its connection at the next one. */
const unreadBytesMax = 32 * 1024 * 1024

/** A request that waits for the leader. */
interface Pending {
  readonly connection: Connection
  readonly parsed: ParsedRequest
  /** Set for a write. */
  readonly plan?: Plan
  /** Set for a connect. */
  readonly password?: string
}
export interface ProcessorOptions extends Pick<GatewayNode, 'show' | 'warn'> {
  readonly settings: ClientPortSettings
  readonly hostInfo: HostInfo
}

/** Serves ZooKeeper's clients. Every method is a step of the server's process, or a part of one. */
export class ZooKeeperProcessor implements RequestProcessor {
  readonly #serverContext: ServerContext
  readonly #options: ProcessorOptions
  readonly #local: LocalState
  readonly #outstanding: OutstandingRequests<Pending>
  readonly #shared: SharedState = { traffic: new Traffic(), writing: new Set() }
  readonly #connections = new Set<Connection>()
  readonly #bySession = new Map<SessionId, Connection>()
  readonly #countByAddress = new Map<string, number>()
  readonly #scheduler: Scheduler<Connection>
  readonly #quotas: HardQuotas
  /** The index up to which clients have the events. */
  #notifiedIndex: number
  #isTicking = false

  constructor(serverContext: ServerContext, options: ProcessorOptions) {
    const { machine, applied } = serverContext.replica
    assert(machine instanceof TreeMachine, "ZooKeeper's clients need a server with the tree")
    const { settings } = options
    this.#serverContext = serverContext
    this.#options = options
    this.#local = { machine, settings, watches: new ZooKeeperWatchManager(settings.watchesMax) }
    this.#outstanding = new OutstandingRequests(serverContext)
    this.#scheduler = new Scheduler(serverContext.context)
    this.#quotas = new HardQuotas(serverContext, options, (op) => this.#submitOwn(op))
    this.#notifiedIndex = applied.index
  }

  get open(): number {
    return this.#outstanding.size
  }

  // Called on socket events

  /** Accepts a new socket; `undefined` if there are too many. */
  accept(socket: Socket): Connection | undefined {
    const { maxCnxns, maxClientCnxns } = this.#options.settings
    const { address } = socket
    const count = this.#countByAddress.get(address) ?? 0
    if (this.#connections.size >= maxCnxns || (maxClientCnxns > 0 && count >= maxClientCnxns)) {
      this.#options.warn('refused a client: too many connections', {
        address,
        maxClientCnxns,
        maxCnxns,
      })
      return undefined
    }
    const connection = new Connection(socket, this.#shared, this.#serverContext.context.elapsed())
    this.#connections.add(connection)
    this.#countByAddress.set(address, count + 1)
    this.#scheduleTick()
    return connection
  }

  /** Bytes have arrived; `null` after the last one. */
  received(connection: Connection, chunk: Buffer | null): void {
    if (!this.#connections.has(connection)) return
    if (chunk === null) connection.hasEnded = true
    else {
      connection.frames.push(chunk)
      connection.isActive = true
    }
    this.#process(connection)
  }

  /** The operating system has accepted some bytes. Returns whether the connection should `resume`. */
  written(connection: Connection, bytes: number): boolean {
    const wasStalled = connection.unsentBytes > stalledBytes
    connection.written(bytes)
    // Its pings may be stuck behind its requests, but a client that reads is alive.
    connection.isActive ||= wasStalled
    return wasStalled
  }

  resume(connection: Connection): void {
    this.#process(connection)
  }

  /** Ends a connection and its watches. Its session stays. */
  close(connection: Connection): void {
    if (!this.#connections.delete(connection)) return
    const { socket, attached } = connection
    const count = (this.#countByAddress.get(socket.address) ?? 0) - 1
    if (count > 0) this.#countByAddress.set(socket.address, count)
    else this.#countByAddress.delete(socket.address)
    if (attached !== undefined && this.#bySession.get(attached.session) === connection) {
      this.#bySession.delete(attached.session)
    }
    this.#local.watches.forget(connection)
    this.#scheduler.delete(connection)
    connection.next?.reportOutcome?.('ConnectionLoss')
    connection.monitor?.left()
    connection.flush()
    socket.end()
  }

  // Called by the server

  onDelivered(delivered: readonly Delivered[]): void {
    const { index } = this.#serverContext.replica.applied
    // A snapshot replaced some transactions, so their events are unknown.
    if (index !== this.#notifiedIndex + delivered.length) this.#closeSessions()
    this.#notifiedIndex = index
    this.#quotas.applied(delivered)
    if (this.#connections.size + this.open === 0) return
    const now = this.#serverContext.context.elapsed()
    for (const one of delivered) this.#onApplied(one, now)
  }

  onOutcome(one: NonTxnOutcome): void {
    const pending = this.#take(one.request)
    if (pending === undefined) return
    const { connection, parsed } = pending
    if (one.type === 'Declined') {
      if (one.code !== 'not-serving') this.#warn(connection, `the leader said ${one.code}`)
      return this.#dropConnection(pending)
    }
    assert(parsed.request.type === 'sync', 'every other request becomes a transaction')
    const { replica, context } = this.#serverContext
    const stamp = { zxid: replica.applied.zxid, now: context.elapsed(), isTxn: false }
    connection.reply(parsed, { path: parsed.request.path }, stamp)
  }

  onLeaderLost(): void {
    for (const request of this.#outstanding.abandoned()) {
      const pending = this.#outstanding.take(request)
      if (pending !== undefined) this.#dropConnection(pending)
    }
    this.#closeSessions()
  }

  flush(): void {
    this.#quotas.align(this.#local.machine.tree)
    // Reads resume only now, after the events of all applied transactions are queued.
    this.#scheduler.flush((connection) => {
      const { last } = this.#outstanding
      this.#process(connection)
      return this.#outstanding.last > last
    })
    if (this.#local.watches.sweep()) this.#scheduler.requestTurn()
    const { writing } = this.#shared
    for (const connection of writing) connection.flush()
    if (writing.size > 0) writing.clear()
  }

  timeout(timer: string): void {
    if (timer !== clientsTimer) return
    this.#isTicking = false
    const { zab, context } = this.#serverContext
    const { unheardMs: outOfContactMs } = zab
    const now = context.elapsed()
    const sessions: SessionId[] = []
    for (const connection of this.#connections) {
      const { attached, load, openedAt } = connection
      // A client that waits for this server cannot be blamed for its silence.
      const isWaiting = load.count > 0 || this.#scheduler.has(connection)
      if (attached === undefined) {
        if (!isWaiting && now - openedAt > handshakeMs) this.close(connection)
      } else if (outOfContactMs > attached.timeoutMs / 3) {
        // Its pings do not reach the leader. It must try another server before its session expires.
        this.close(connection)
      } else if (connection.isActive || isWaiting) sessions.push(attached.session)
      connection.isActive = false
    }
    if (sessions.length > 0) this.#submitOwn({ type: 'touch', sessions })
    if (this.#connections.size > 0) this.#scheduleTick()
  }

  // Requests

  /** Begins the requests of a connection in their order, as far as that is possible now. */
  #process(connection: Connection): void {
    const { context } = this.#serverContext
    for (let isFirst = true; this.#connections.has(connection); isFirst = false) {
      const now = context.elapsed()
      const isFree = !connection.isBlocked && connection.unsentBytes <= stalledBytes
      const isUrgent = isFirst && connection.expectsHeartbeat
      const mayProceed = isFree && (isUrgent || this.#scheduler.admits(connection, now))
      if (mayProceed && this.#serveFourLetterWord(connection)) continue
      const parsed = mayProceed ? (connection.next ?? this.#next(connection, now)) : undefined
      if (mayProceed && parsed === undefined) {
        if (connection.hasEnded && connection.load.count === 0) this.close(connection)
        return connection.socket.setPaused(false)
      }
      if (parsed !== undefined)
        connection.next = this.#begin(connection, parsed, now) ? undefined : parsed
      if (parsed === undefined || connection.next !== undefined) {
        return connection.socket.setPaused(connection.frames.buffered > bufferedBytesMax)
      }
    }
  }

  /** Sends the next slice of the response to a four-letter word. Returns false if there is no word. */
  #serveFourLetterWord(connection: Connection): boolean {
    const word = connection.attached === undefined ? connection.frames.word : undefined
    if (word === undefined || !/^[a-z]{4}$/.test(word)) return false
    const server = {
      ...this.#local,
      ...this.#serverContext,
      ...this.#options.hostInfo,
      traffic: this.#shared.traffic,
      connections: this.#connections,
    }
    const isDone = connection.sendText(() => runFourLetterWord(word, connection, server))
    if (isDone) this.close(connection)
    return true
  }

  #next(connection: Connection, now: Milliseconds): ParsedRequest | undefined {
    try {
      return connection.take(this.#options.settings.maxBuffer, now)
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
      this.#warn(connection, error.message)
      this.close(connection)
      return undefined
    }
  }

  /** Returns false if the request must wait. */
  #begin(connection: Connection, parsed: ParsedRequest, now: Milliseconds): boolean {
    const { request } = parsed
    const { load } = connection
    if (load.count >= inFlightMax || isPipelineFull(load)) return false
    if (isForwarded(request)) return this.#forward(connection, parsed, request)
    if (load.count > 0) return false
    const { zab, replica } = this.#serverContext
    if (!zab.isServing) {
      this.#dropConnection({ connection, parsed })
      return true
    }
    const { reply, why, closes } = serve(request, connection, this.#local)
    const zxid = request.type === 'auth' ? noZxid : replica.applied.zxid
    connection.reply(parsed, reply, { zxid, now, isTxn: false })
    if (why !== undefined) this.#warn(connection, why)
    if (closes === true) this.close(connection)
    return true
  }

  #forward(connection: Connection, parsed: ParsedRequest, request: Forwarded): boolean {
    if (request.type === 'connect') return this.#connect(connection, parsed, request)
    if (request.type === 'sync') return this.#submit({ type: 'sync' }, { connection, parsed })
    if (request.type === 'closeSession') {
      const { session, connection: id } = connection.attached as AttachedSession
      return this.#submit({ type: 'close', session, connection: id }, { connection, parsed })
    }
    const { machine, settings } = this.#local
    const { credentials } = connection
    const sender = { credentials, tree: machine.tree, enforceQuota: settings.enforceQuota }
    return this.#write(connection, parsed, planOf(request as WriteRequest, sender))
  }

  #write(connection: Connection, parsed: ParsedRequest, plan: Plan): boolean {
    const { session, connection: id } = connection.attached as AttachedSession
    const { who } = connection.credentials
    const op: TreeOperation = { type: 'write', writes: plan.writes, session, connection: id, who }
    return this.#submit(op, { connection, parsed, plan })
  }

  #connect(connection: Connection, parsed: ParsedRequest, connect: Connect): boolean {
    const { zab, replica } = this.#serverContext
    const isNew = isSameZxid(connect.session, noZxid)
    // A resumed session is checked once its attach is applied, because this server may lag.
    if (isNew && zab.isServing && compareZxids(connect.lastZxidSeen, replica.applied.zxid) > 0) {
      this.#warn(
        connection,
        `it has seen the zxid ${zxidHex(connect.lastZxidSeen)}, which this server lacks`,
      )
      this.close(connection)
      return true
    }
    const password = isNew ? randomBytes(passwordBytes).toString('hex') : connect.password
    // A recovered ensemble may lack a session's writes, so the secret binds the session to this cluster ID.
    const secret = `${zab.storage.memory.founding} ${password}`
    const common = {
      secret,
      timeoutMs: Math.max(1, connect.timeoutMs),
      who: connection.credentials.who,
    }
    const op: TreeOperation = isNew
      ? { type: 'open', ...common, reserved }
      : { type: 'attach', session: zxidText(connect.session), ...common }
    return this.#submit(op, { connection, parsed, password })
  }

  #submit(op: TreeOperation, pending: Pending): boolean {
    const { connection, parsed, plan } = pending
    const code = this.#outstanding.submit(op, connection.load, pending)
    if (code === undefined) connection.isBlocked = plan === undefined
    else if (code === 'bad-operation' && plan !== undefined) {
      return this.#write(connection, parsed, beyondLimit('the request is too large for the log'))
    } else if (connection.load.count > 0) return false
    else if (code === 'overloaded') {
      this.#scheduler.add(connection)
      return false
    } else this.#dropConnection(pending)
    return true
  }

  /** Submits the server's own operation, bypassing admission control. Returns the request ID. */
  #submitOwn(op: TreeOperation | DueOperation): number {
    const request = this.#outstanding.nextId()
    this.#serverContext.zab.submit(op, request)
    return request
  }

  // Responses

  /** Notifies a change's watchers, and then responds to its client. */
  #onApplied({ txn: { origin, op, zxid }, value }: Delivered, now: Milliseconds): void {
    if (origin === null) return
    const { answer: response, events } = value as Applied
    for (const event of events) {
      for (const connection of this.#local.watches.fire(event)) {
        if (connection.unsentBytes <= unreadBytesMax) connection.sendEvent(event.event)
        else this.#closeSlowClient(connection)
      }
    }
    const change = op as TreeChange
    const superseded = change.type === 'session' ? this.#bySession.get(change.id) : undefined
    const pending =
      origin.server === this.#serverContext.context.id ? this.#take(origin.request) : undefined
    if (pending !== undefined) this.#finish(pending, response, zxid, now)
    // The session has ended, or has moved to another connection.
    if (superseded !== undefined) this.close(superseded)
  }

  /** Ends the wait for a request. Returns it if its connection is still open. */
  #take(request: number): Pending | undefined {
    const pending = this.#outstanding.take(request)
    if (pending === undefined) return undefined
    const { connection, parsed, plan } = pending
    if (!this.#connections.has(connection)) {
      parsed.reportOutcome?.('ConnectionLoss')
      return undefined
    }
    if (plan === undefined) connection.isBlocked = false
    this.#scheduler.add(connection)
    return pending
  }

  #finish(pending: Pending, response: TreeResponse, zxid: Zxid, now: Milliseconds): void {
    const { connection, parsed, plan, password = '' } = pending
    const { request } = parsed
    if (request.type === 'connect') return this.#grant(connection, request, response, password)
    const isOver = response.type === 'refused' && response.code.startsWith('session-')
    if (isOver) return this.#dropConnection(pending)
    const { reply, why } = plan ? replyOf(request as WriteRequest, plan, response) : { reply: {} }
    connection.reply(parsed, reply, { zxid, now, isTxn: true })
    if (why !== undefined) this.#warn(connection, why)
  }

  #grant(connection: Connection, connect: Connect, response: TreeResponse, password: string): void {
    if (response.type !== 'session') {
      if (isSameZxid(connect.session, noZxid)) this.#warn(connection, 'there are too many sessions')
      else connection.grant(expired, connect)
      return this.close(connection)
    }
    const { session, timeoutMs } = response
    if (
      !isSameZxid(connect.session, noZxid) &&
      isLost(
        connect.lastZxidSeen,
        parseZxid(response.connection),
        this.#serverContext.zab.storage.history,
      )
    ) {
      const seen = zxidHex(connect.lastZxidSeen)
      this.#warn(connection, `its session has seen the zxid ${seen}, which the ensemble has lost`)
      this.#submitOwn({ type: 'close', session, connection: response.connection })
      connection.grant(expired, connect)
      return this.close(connection)
    }
    connection.attached = response
    connection.grant({ session, timeoutMs, password }, connect)
    this.#bySession.set(session, connection)
    connection.monitor = this.#options.show?.(connection.name)
    connection.monitor?.holds(() => ({
      sessions: [sessionHex(session)],
      watches: this.#local.watches.table.pathsOf(connection),
    }))
  }

  /** Closes the connection: if one request gets no reply, no later one can. */
  #dropConnection({ connection, parsed }: Pending): void {
    parsed.reportOutcome?.('ConnectionLoss')
    this.close(connection)
  }

  #closeSlowClient(connection: Connection): void {
    this.#warn(connection, 'it does not read its events')
    this.close(connection)
  }

  /** Closes all connections with a session. Four-letter words are still served. */
  #closeSessions(): void {
    for (const connection of this.#bySession.values()) this.close(connection)
  }

  #warn(connection: Connection, why: string): void {
    this.#options.warn('refused what a client sent', { client: connection.name, why })
  }

  #scheduleTick(): void {
    if (this.#isTicking) return
    this.#isTicking = true
    this.#serverContext.context.setTimer(clientsTimer, this.#serverContext.config.tickMs)
  }
}
