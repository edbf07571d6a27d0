// Over 450 lines: the order of a connection's replies rests on all of these steps together.
/**
 * What one server does for ZooKeeper's clients. It does no I/O: bytes come in by `received`, and go out
 * through the `Socket` of each connection.
 *
 * The replies of a connection have the order of its requests, and need no queue for that:
 *
 * 1. Writes follow each other to the leader, which keeps their order. Each becomes a transaction, also if it
 *    fails, so their replies come in order too.
 * 2. Any other request waits until those writes are answered. So a client reads its own writes.
 * 3. Nothing begins before the request in front of it. What cannot begin stays in the socket, so overload
 *    slows a client down and refuses nothing.
 *
 * ZooKeeper's protocol cannot say that an outcome is unknown. A server closes the connection then, which
 * clients report as a connection loss. Their sessions go on elsewhere.
 */
import { randomBytes } from 'node:crypto'
import type { GatewayNode } from '@lockstep/host'
import { assert, type Milliseconds } from '@lockstep/process'
import type { Backstage, Front } from '../../../core/front.ts'
import { OpenRequests } from '../../../core/open-requests.ts'
import type { Delivered } from '../../../core/replica.ts'
import type { Settlement } from '../../../core/settled.ts'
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
import type { DueOperation, TreeAnswer, TreeOperation } from '../../../tree/operation.ts'
import { Scheduler } from '../../../tree/serving/scheduler.ts'
import type { SessionId } from '../../../tree/znode.ts'
import type { ClientPortSettings } from '../settings.ts'
import { MalformedError } from '../wire/jute.ts'
import { bitsOf, expired, passwordBytes } from '../wire/replies.ts'
import type { Connect } from '../wire/requests.ts'
import { type Asked, type Attached, Connection, type Shared, type Socket } from './connection.ts'
import { answerWord, type ServerFacts } from './four-letter-words.ts'
import { HardQuotas } from './hard-quotas.ts'
import { isLost } from './lost-zxid.ts'
import { type Forwarded, isForwarded, serve, type Sources } from './local.ts'
import { reserved } from './reserved.ts'
import { sessionHex } from './shown.ts'
import { Traffic } from './traffic.ts'
import { Watching } from './watching.ts'
import { beyondLimit, type Plan, planOf, replyOf, type WriteRequest } from './writes.ts'

/** The timer that tells the leader which sessions are alive. */
const clientsTimer = 'zookeeper clients'

const handshakeMs: Milliseconds = 10_000

/** The most writes of one connection that wait for the leader. */
const inFlightMax = 1000

/** A connection that cannot go on is read until so much waits. */
const bufferedBytesMax = 64 * 1024

/** While a client has this much to read, its requests wait. */
const stalledBytes = 1024 * 1024

/** Events cannot wait. A client that leaves this much unread loses its connection at the next one. */
const unreadBytesMax = 32 * 1024 * 1024

/** A request that waits for the leader. */
interface Waiting {
  readonly connection: Connection
  readonly asked: Asked
  /** Of a write. */
  readonly plan?: Plan
  /** Of a connect. */
  readonly password?: string
}

/** What a front needs beside its server. */
export interface Surroundings extends Pick<GatewayNode, 'show' | 'warn'> {
  readonly settings: ClientPortSettings
  readonly facts: ServerFacts
}

/** ZooKeeper's clients at one server. Every method is a step of the server's process, or a part of one. */
export class ZooKeeperFront implements Front {
  readonly #stage: Backstage
  readonly #around: Surroundings
  readonly #sources: Sources
  readonly #waiting: OpenRequests<Waiting>
  readonly #shared: Shared = { traffic: new Traffic(), writing: new Set() }
  readonly #connections = new Set<Connection>()
  readonly #bySession = new Map<SessionId, Connection>()
  readonly #countByAddress = new Map<string, number>()
  readonly #scheduler: Scheduler<Connection>
  readonly #quotas: HardQuotas
  /** The index up to which clients have the events. */
  #seen: number
  #isTicking = false

  constructor(stage: Backstage, around: Surroundings) {
    const { machine, applied } = stage.replica
    assert(machine instanceof TreeMachine, "ZooKeeper's clients need a server with the tree")
    const { settings } = around
    this.#stage = stage
    this.#around = around
    this.#sources = { machine, settings, watching: new Watching(settings.watchesMax) }
    this.#waiting = new OpenRequests(stage)
    this.#scheduler = new Scheduler(stage.context)
    this.#quotas = new HardQuotas(stage, around, (op) => this.#order(op))
    this.#seen = applied.index
  }

  get open(): number {
    return this.#waiting.size
  }

  // Called for the sockets

  /** Takes a new socket; `undefined` if there are too many. */
  accept(socket: Socket): Connection | undefined {
    const { maxCnxns, maxClientCnxns } = this.#around.settings
    const { address } = socket
    const count = this.#countByAddress.get(address) ?? 0
    if (this.#connections.size >= maxCnxns || (maxClientCnxns > 0 && count >= maxClientCnxns)) {
      this.#around.warn('refused a client: too many connections', {
        address,
        maxClientCnxns,
        maxCnxns,
      })
      return undefined
    }
    const connection = new Connection(socket, this.#shared, this.#stage.context.elapsed())
    this.#connections.add(connection)
    this.#countByAddress.set(address, count + 1)
    this.#tick()
    return connection
  }

  /** Bytes have arrived; `null` after the last one. */
  received(connection: Connection, chunk: Buffer | null): void {
    if (!this.#connections.has(connection)) return
    if (chunk === null) connection.hasEnded = true
    else {
      connection.frames.push(chunk)
      connection.isHeard = true
    }
    this.#work(connection)
  }

  /** The operating system has taken some bytes. Returns whether the connection should `resume`. */
  written(connection: Connection, bytes: number): boolean {
    const wasStalled = connection.unsentBytes > stalledBytes
    connection.written(bytes)
    // Its pings may be stuck behind its requests, but a client that reads is alive.
    connection.isHeard ||= wasStalled
    return wasStalled
  }

  resume(connection: Connection): void {
    this.#work(connection)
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
    this.#sources.watching.forget(connection)
    this.#scheduler.delete(connection)
    connection.next?.show?.('ConnectionLoss')
    connection.shown?.left()
    connection.flush()
    socket.end()
  }

  // Called by the server

  answer(delivered: readonly Delivered[]): void {
    const { index } = this.#stage.replica.applied
    // A snapshot took the place of some changes, and nobody knows their events.
    if (index !== this.#seen + delivered.length) this.#closeSessions()
    this.#seen = index
    this.#quotas.applied(delivered)
    if (this.#connections.size + this.open === 0) return
    const now = this.#stage.context.elapsed()
    for (const one of delivered) this.#show(one, now)
  }

  settle(one: Settlement): void {
    const waiting = this.#take(one.request)
    if (waiting === undefined) return
    const { connection, asked } = waiting
    if (one.type === 'Declined') {
      if (one.code !== 'not-serving') this.#warn(connection, `the leader said ${one.code}`)
      return this.#lose(waiting)
    }
    assert(asked.request.type === 'sync', 'every other request becomes a transaction')
    const { replica, context } = this.#stage
    const answered = { zxid: replica.applied.zxid, now: context.elapsed(), isTxn: false }
    connection.reply(asked, { path: asked.request.path }, answered)
  }

  leave(): void {
    for (const request of this.#waiting.abandoned()) {
      const waiting = this.#waiting.take(request)
      if (waiting !== undefined) this.#lose(waiting)
    }
    this.#closeSessions()
  }

  flush(): void {
    this.#quotas.align(this.#sources.machine.tree)
    // Nobody may read before the events of all applied transactions are there, so reads go on only now.
    this.#scheduler.flush((connection) => {
      const { last } = this.#waiting
      this.#work(connection)
      return this.#waiting.last > last
    })
    const { writing } = this.#shared
    for (const connection of writing) connection.flush()
    if (writing.size > 0) writing.clear()
  }

  timeout(timer: string): void {
    if (timer !== clientsTimer) return
    this.#isTicking = false
    const { zab, context } = this.#stage
    const { unheardMs } = zab
    const now = context.elapsed()
    const sessions: SessionId[] = []
    for (const connection of this.#connections) {
      const { attached, load, openedAt } = connection
      // A client that waits for this server cannot be blamed for its silence.
      const isWaiting = load.count > 0 || this.#scheduler.has(connection)
      if (attached === undefined) {
        if (!isWaiting && now - openedAt > handshakeMs) this.close(connection)
      } else if (unheardMs > attached.timeoutMs / 3) {
        // Its pings do not reach the leader. It must try another server before its session expires.
        this.close(connection)
      } else if (connection.isHeard || isWaiting) sessions.push(attached.session)
      connection.isHeard = false
    }
    if (sessions.length > 0) this.#order({ type: 'touch', sessions })
    if (this.#connections.size > 0) this.#tick()
  }

  // Requests

  /** Begins the requests of a connection in their order, as far as that is possible now. */
  #work(connection: Connection): void {
    const { context } = this.#stage
    for (let isFirst = true; this.#connections.has(connection); isFirst = false) {
      const now = context.elapsed()
      const isFree = !connection.isBarred && connection.unsentBytes <= stalledBytes
      const isUrgent = isFirst && connection.expectsHeartbeat
      const mayGoOn = isFree && (isUrgent || this.#scheduler.admits(connection, now))
      const asked = mayGoOn ? (connection.next ?? this.#next(connection, now)) : undefined
      if (mayGoOn && asked === undefined) {
        if (connection.hasEnded && connection.load.count === 0) this.close(connection)
        return connection.socket.setPaused(false)
      }
      if (asked !== undefined)
        connection.next = this.#begin(connection, asked, now) ? undefined : asked
      if (asked === undefined || connection.next !== undefined) {
        return connection.socket.setPaused(connection.frames.buffered > bufferedBytesMax)
      }
    }
  }

  #next(connection: Connection, now: Milliseconds): Asked | undefined {
    const word = connection.attached === undefined ? connection.frames.word : undefined
    if (word !== undefined && /^[a-z]{4}$/.test(word)) {
      const { traffic } = this.#shared
      traffic.received++
      connection.traffic.received++
      const server = { ...this.#sources, ...this.#stage, traffic, connections: this.#connections }
      connection.say(answerWord(word, connection, { ...server, ...this.#around.facts }))
      this.close(connection)
      return undefined
    }
    try {
      return connection.take(this.#around.settings.maxBuffer, now)
    } catch (error) {
      if (!(error instanceof MalformedError)) throw error
      this.#warn(connection, error.message)
      this.close(connection)
      return undefined
    }
  }

  /** Returns false if the request must wait. */
  #begin(connection: Connection, asked: Asked, now: Milliseconds): boolean {
    const { request } = asked
    const { load } = connection
    if (isForwarded(request))
      return load.count < inFlightMax && this.#forward(connection, asked, request)
    if (load.count > 0) return false
    const { zab, replica } = this.#stage
    if (!zab.isServing) {
      this.#lose({ connection, asked })
      return true
    }
    const { reply, why, closes } = serve(request, connection, this.#sources)
    const zxid = request.type === 'auth' ? noZxid : replica.applied.zxid
    connection.reply(asked, reply, { zxid, now, isTxn: false })
    if (why !== undefined) this.#warn(connection, why)
    if (closes === true) this.close(connection)
    return true
  }

  #forward(connection: Connection, asked: Asked, request: Forwarded): boolean {
    if (request.type === 'connect') return this.#connect(connection, asked, request)
    if (request.type === 'sync') return this.#submit({ type: 'sync' }, { connection, asked })
    if (request.type === 'closeSession') {
      const { session, connection: id } = connection.attached as Attached
      return this.#submit({ type: 'close', session, connection: id }, { connection, asked })
    }
    const { machine, settings } = this.#sources
    const { credentials } = connection
    const author = { credentials, tree: machine.tree, enforceQuota: settings.enforceQuota }
    return this.#write(connection, asked, planOf(request as WriteRequest, author))
  }

  #write(connection: Connection, asked: Asked, plan: Plan): boolean {
    const { session, connection: id } = connection.attached as Attached
    const { who } = connection.credentials
    const op: TreeOperation = { type: 'write', writes: plan.writes, session, connection: id, who }
    return this.#submit(op, { connection, asked, plan })
  }

  #connect(connection: Connection, asked: Asked, connect: Connect): boolean {
    const { zab, replica } = this.#stage
    const isNew = isSameZxid(connect.session, noZxid)
    // A session that goes on is checked once its move is applied, because this server may lag.
    if (isNew && zab.isServing && compareZxids(connect.lastZxidSeen, replica.applied.zxid) > 0) {
      this.#warn(
        connection,
        `it has seen the zxid ${zxidHex(connect.lastZxidSeen)}, which this server lacks`,
      )
      this.close(connection)
      return true
    }
    const password = isNew ? randomBytes(passwordBytes).toString('hex') : connect.password
    // An ensemble that was founded anew may lack writes of a session, so the session must not go on there.
    const secret = `${zab.storage.memory.founding} ${password}`
    const common = {
      secret,
      timeoutMs: Math.max(1, connect.timeoutMs),
      who: connection.credentials.who,
    }
    const op: TreeOperation = isNew
      ? { type: 'open', ...common, reserved }
      : { type: 'attach', session: zxidText(connect.session), ...common }
    return this.#submit(op, { connection, asked, password })
  }

  #submit(op: TreeOperation, waiting: Waiting): boolean {
    const { connection, asked, plan } = waiting
    const code = this.#waiting.submit(op, connection.load, waiting)
    if (code === undefined) connection.isBarred = plan === undefined
    else if (code === 'bad-operation' && plan !== undefined) {
      return this.#write(connection, asked, beyondLimit('the request is too large for the log'))
    } else if (connection.load.count > 0) return false
    else if (code === 'overloaded') {
      this.#scheduler.add(connection)
      return false
    } else this.#lose(waiting)
    return true
  }

  /** Submits an operation of the server itself, which passes no admission. Returns the number of the request. */
  #order(op: TreeOperation | DueOperation): number {
    const request = this.#waiting.nextNumber()
    this.#stage.zab.submit(op, request)
    return request
  }

  // Answers

  /** Tells the watchers of a change, and then its client. */
  #show({ txn: { origin, op, zxid }, value }: Delivered, now: Milliseconds): void {
    if (origin === null) return
    const { answer, events } = value as Applied
    for (const event of events) {
      for (const connection of this.#sources.watching.fire(event)) {
        if (connection.unsentBytes <= unreadBytesMax) connection.tell(event.event)
        else this.#overrun(connection)
      }
    }
    const change = op as TreeChange
    const over = change.type === 'session' ? this.#bySession.get(change.id) : undefined
    const waiting =
      origin.server === this.#stage.context.id ? this.#take(origin.request) : undefined
    if (waiting !== undefined) this.#finish(waiting, answer, zxid, now)
    // The session has ended, or has moved to another connection.
    if (over !== undefined) this.close(over)
  }

  /** Ends the wait for a request. Returns it if its connection is still open. */
  #take(request: number): Waiting | undefined {
    const waiting = this.#waiting.take(request)
    if (waiting === undefined) return undefined
    const { connection, asked, plan } = waiting
    if (!this.#connections.has(connection)) {
      asked.show?.('ConnectionLoss')
      return undefined
    }
    if (plan === undefined) connection.isBarred = false
    this.#scheduler.add(connection)
    return waiting
  }

  #finish(waiting: Waiting, answer: TreeAnswer, zxid: Zxid, now: Milliseconds): void {
    const { connection, asked, plan, password = '' } = waiting
    const { request } = asked
    if (request.type === 'connect') return this.#grant(connection, request, answer, password)
    const isOver = answer.type === 'refused' && answer.code.startsWith('session-')
    if (isOver) return this.#lose(waiting)
    const { reply, why } = plan ? replyOf(request as WriteRequest, plan, answer) : { reply: {} }
    connection.reply(asked, reply, { zxid, now, isTxn: true })
    if (why !== undefined) this.#warn(connection, why)
  }

  #grant(connection: Connection, connect: Connect, answer: TreeAnswer, password: string): void {
    if (answer.type !== 'session') {
      if (isSameZxid(connect.session, noZxid)) this.#warn(connection, 'there are too many sessions')
      else connection.grant(expired, connect)
      return this.close(connection)
    }
    const { session, timeoutMs } = answer
    if (
      !isSameZxid(connect.session, noZxid) &&
      isLost(connect.lastZxidSeen, bitsOf(answer.connection), this.#stage.zab.storage.history)
    ) {
      const seen = zxidHex(connect.lastZxidSeen)
      this.#warn(connection, `its session has seen the zxid ${seen}, which the ensemble has lost`)
      this.#order({ type: 'close', session, connection: answer.connection })
      connection.grant(expired, connect)
      return this.close(connection)
    }
    connection.attached = answer
    connection.grant({ session, timeoutMs, password }, connect)
    this.#bySession.set(session, connection)
    connection.shown = this.#around.show?.(connection.name)
    connection.shown?.holds(() => ({
      sessions: [sessionHex(session)],
      watches: this.#sources.watching.pathsOf(connection),
    }))
  }

  /** A request gets no reply, so none behind it can. */
  #lose({ connection, asked }: Waiting): void {
    asked.show?.('ConnectionLoss')
    this.close(connection)
  }

  #overrun(connection: Connection): void {
    this.#warn(connection, 'it does not read its events')
    this.close(connection)
  }

  /** Four-letter words are still answered. */
  #closeSessions(): void {
    for (const connection of this.#bySession.values()) this.close(connection)
  }

  #warn(connection: Connection, why: string): void {
    this.#around.warn('refused what a client sent', { client: connection.name, why })
  }

  #tick(): void {
    if (this.#isTicking) return
    this.#isTicking = true
    this.#stage.context.setTimer(clientsTimer, this.#stage.config.tickMs)
  }
}
