/**
 * What one server does for the clients of the tree: it hands their writes to the leader, answers reads
 * from its own state, and tells them of events.
 */
import { assert, type Message, type NodeId, unreachable } from '@lockstep/process'
import type { Backstage, Front } from '../../core/front.ts'
import { OpenRequests } from '../../core/open-requests.ts'
import type { Delivered } from '../../core/replica.ts'
import type { Settlement } from '../../core/settled.ts'
import { noZxid, type Zxid } from '../../core/zxid.ts'
import { digestOf, type Identity } from '../acl.ts'
import type { TreeChange } from '../change.ts'
import type { TreeConfig } from '../config.ts'
import type { TreeEvent } from '../event.ts'
import { isTreeRequest } from '../format.ts'
import type { Applied } from '../machine.ts'
import type {
  Ask,
  ServerRefusal,
  TreeAsk,
  TreeConnect,
  TreeListen,
  TreeReply,
  TreeResult,
} from '../messages.ts'
import type { TreeOperation } from '../operation.ts'
import { watchOf } from '../watch.ts'
import type { SessionId } from '../znode.ts'
import type { Connection } from './connection.ts'
import { Outbox } from './outbox.ts'
import { Scheduler } from './scheduler.ts'
import { Turns } from './turns.ts'
import { Watchers } from './watchers.ts'

/** The timer that ends the waiting of clients, and tells the leader which sessions are alive. */
const clientsTimer = 'clients'

/** A request that waits for the leader. */
type Waiting =
  | {
      readonly type: 'connect'
      readonly client: NodeId
      readonly id: number
      readonly who: Identity
    }
  | { readonly type: 'ask'; readonly connection: Connection; readonly turn: number }

/** The clients of the tree at one server. */
export class TreeFront implements Front {
  readonly #stage: Backstage
  readonly #config: TreeConfig
  readonly #connections = new Map<string, Connection>()
  /** A session has one connection. */
  readonly #bySession = new Map<SessionId, Connection>()
  readonly #waiting: OpenRequests<Waiting>
  #watchers: Watchers
  /** The connections that got news in this turn. */
  readonly #told = new Set<Connection>()
  /** The sessions that were heard since the leader was told. */
  #heard = new Set<SessionId>()
  /** The index up to which clients have the events. */
  #seen: number
  /** The last transaction whose events the clients have. */
  #zxid: Zxid
  readonly #scheduler: Scheduler<Connection>
  #isTicking = false
  #wasServing = false

  constructor(stage: Backstage, config: TreeConfig) {
    this.#stage = stage
    this.#config = config
    const { index, zxid } = stage.replica.applied
    this.#seen = index
    this.#zxid = zxid
    this.#watchers = new Watchers(config, zxid)
    this.#waiting = new OpenRequests(stage)
    this.#scheduler = new Scheduler(stage.context)
  }

  get open(): number {
    return this.#waiting.size
  }

  /** The client of a session and the nodes that it watches, if it is connected to this server. */
  connectionOf(
    session: SessionId,
  ): { readonly client: NodeId; readonly watched: Iterable<string> } | undefined {
    const connection = this.#bySession.get(session)
    return connection && { client: connection.client, watched: this.#watchers.pathsOf(connection) }
  }

  receive(from: NodeId, message: Message): boolean {
    if (!isTreeRequest(message)) return false
    if (message.type === 'TreeConnect') {
      this.#connect(from, message)
      return true
    }
    const connection = this.#connections.get(message.connection)
    if (connection?.client !== from) {
      this.#reply(from, message.id, refused('not-connected'))
      return true
    }
    this.#heard.add(connection.session)
    connection.outbox.confirm(message.heard)
    if (message.type === 'TreeListen') this.#listen(connection, message)
    else this.#take(connection, message)
    return true
  }

  answer(delivered: readonly Delivered[]): void {
    const { index, zxid } = this.#stage.replica.applied
    if (index !== this.#seen + delivered.length) {
      // A snapshot took the place of some changes, and nobody knows their events.
      for (const connection of this.#connections.values()) this.#close(connection)
      this.#watchers = new Watchers(this.#config, zxid)
      this.#zxid = zxid
    }
    this.#seen = index
    for (const one of delivered) this.#show(one)
  }

  settle(one: Settlement): void {
    this.#settle(one.request, one.type === 'Declined' ? refused(one.code) : done)
  }

  flush(): void {
    // Nobody may read before the events of all applied transactions are there, so reads go on only now.
    this.#scheduler.flush((connection) => {
      const { last } = this.#waiting
      this.#work(connection)
      return this.#waiting.last > last
    })
    for (const connection of this.#told)
      if (connection.outbox.isWaiting) this.#endListening(connection)
    if (this.#told.size > 0) this.#told.clear()
    const { isServing } = this.#stage.zab
    if (this.#wasServing && !isServing) {
      // The clients hold their next requests back, so these can still go to another server.
      for (const connection of this.#connections.values()) this.#endListening(connection)
    }
    this.#wasServing = isServing
    const holders = Math.max(this.#watchers.connections, this.#bySession.size)
    assert(holders <= this.#connections.size, 'a closed connection leaves nothing behind')
  }

  leave(): void {
    for (const request of this.#waiting.abandoned()) this.#settle(request, { type: 'unknown' })
  }

  timeout(timer: string): void {
    if (timer !== clientsTimer) return
    this.#isTicking = false
    const now = this.#stage.context.elapsed()
    const { unheardMs } = this.#stage.zab
    for (const connection of this.#connections.values()) {
      // The heartbeats of the client do not reach the leader. It must hear so before its session expires.
      if (unheardMs > connection.timeoutMs / 3) this.#close(connection)
      else if ((connection.listening?.dueAt ?? now + 1) <= now) this.#endListening(connection)
    }
    if (this.#heard.size > 0) {
      const touch: TreeOperation = { type: 'touch', sessions: [...this.#heard] }
      // A heartbeat passes no admission, because it becomes no transaction.
      const code = this.#stage.zab.submit(touch, this.#waiting.nextNumber())
      if (code === undefined) this.#heard = new Set()
    }
    if (this.#connections.size > 0) this.#tick()
  }

  // Connections

  #connect(client: NodeId, message: TreeConnect): void {
    const { id, session, timeoutMs, credentials } = message
    const { context, zab } = this.#stage
    const digests = credentials.map(digestOf)
    const isSuper = digests.some((one) => one === this.#config.superDigest)
    const who = { digests, address: context.addressOf?.(client) ?? null, isSuper }
    // An ensemble that was founded anew may lack writes of a session, so the session must not go on there.
    const secret = `${zab.storage.memory.founding} ${message.secret}`
    const op: TreeOperation =
      session === null
        ? { type: 'open', secret, timeoutMs, who }
        : { type: 'attach', session, secret, who }
    const code = this.#waiting.submit(
      op,
      { count: 0, bytes: 0 },
      { type: 'connect', client, id, who },
    )
    if (code !== undefined) this.#reply(client, id, refused(code))
  }

  #listen(connection: Connection, { id, waitMs, again }: TreeListen): void {
    this.#endListening(connection)
    connection.listening = { id, dueAt: this.#stage.context.elapsed() + waitMs }
    if (again) connection.outbox.rewind()
    if (again || connection.outbox.isWaiting || !this.#stage.zab.isServing)
      this.#endListening(connection)
  }

  #endListening(connection: Connection): void {
    const { listening, client } = connection
    if (listening === undefined) return
    connection.listening = undefined
    const result = this.#stage.zab.isServing ? null : refused('not-serving')
    this.#reply(client, listening.id, result, connection)
  }

  #close(connection: Connection): void {
    const { name, session, listening, client, turns } = connection
    this.#connections.delete(name)
    if (this.#bySession.get(session) === connection) this.#bySession.delete(session)
    this.#watchers.forget(connection)
    this.#scheduler.delete(connection)
    connection.listening = undefined
    // No answer follows, because the events in front of it would be missing.
    const ids = [...turns.takeIds(0), ...(listening === undefined ? [] : [listening.id])]
    for (const id of ids) this.#reply(client, id, refused('not-connected'))
  }

  #tick(): void {
    if (this.#isTicking) return
    this.#isTicking = true
    this.#stage.context.setTimer(clientsTimer, this.#stage.config.tickMs)
  }

  // Requests

  #take(connection: Connection, ask: TreeAsk): void {
    const { openMax, newsMax } = this.#config
    if (
      !connection.turns.hasRoomFor(ask.turn, openMax) ||
      connection.outbox.size > newsMax + openMax
    ) {
      return this.#reply(connection.client, ask.id, refused('overloaded'))
    }
    if (connection.turns.take(ask)) return this.#work(connection)
    connection.outbox.rewind()
    this.#reply(connection.client, ask.id, null, connection)
  }

  /** Works on the requests of a connection whose turn has come. */
  #work(connection: Connection): void {
    const { turns } = connection
    for (let { next } = turns; next !== undefined; next = turns.next) {
      if (!this.#scheduler.admits(connection, this.#stage.context.elapsed())) return
      const { ask, turn } = next
      const op = operationOf(ask, connection)
      // A client reads its own writes.
      if (op === undefined && turns.begun > 0) return
      const code = this.#begin(op, connection, turn)
      // The connection has used up its share. It goes on when one of its requests is done.
      if (code === 'overloaded' && turns.begun > 0) return
      if (code !== undefined && code !== 'bad-operation') {
        for (const id of turns.takeIds(turn))
          this.#reply(connection.client, id, refused(code), connection)
        return
      }
      turns.begin()
      if (code !== undefined) this.#finish(connection, turn, refused(code))
      else if (op === undefined)
        this.#finish(connection, turn, this.#serve(connection, ask as Local))
    }
  }

  /** Hands an operation to the leader. Returns the reason if this server cannot work now. */
  #begin(
    op: TreeOperation | undefined,
    connection: Connection,
    turn: number,
  ): ServerRefusal | undefined {
    if (op === undefined) return this.#stage.zab.isServing ? undefined : 'not-serving'
    return this.#waiting.submit(op, connection.load, { type: 'ask', connection, turn })
  }

  /** Does what this server can do alone. */
  #serve(connection: Connection, ask: Local): TreeResult {
    switch (ask.type) {
      case 'read': {
        const { query, watch } = ask
        const { answer } = this.#stage.replica.query({ query, who: connection.who }) as Applied
        if (watch && answer.type !== 'refused' && !this.#watchers.add(connection, watchOf(query))) {
          return refused('too-many-watches')
        }
        return { type: 'ok', answer }
      }
      case 'watch':
        return this.#watchers.add(connection, ask.watch) ? done : refused('too-many-watches')
      case 'rewatch':
        if (!this.#watchers.bring(connection, ask.watches)) return refused('too-many-watches')
        if (ask.since === null) return done
        for (const event of this.#watchers.resume(connection, ask.since, this.#zxid)) {
          connection.outbox.add({ type: 'event', event })
        }
        return done
      case 'unwatch':
        this.#watchers.remove(connection, ask.watch)
        return done
      default:
        return unreachable(ask)
    }
  }

  /** A request of this server was answered by the leader, or by a transaction. */
  #settle(request: number, result: TreeResult): void {
    const waiting = this.#waiting.take(request)
    if (waiting === undefined) return
    if (waiting.type === 'ask') {
      if (!this.#connections.has(waiting.connection.name)) return
      this.#scheduler.add(waiting.connection)
      return this.#finish(waiting.connection, waiting.turn, result)
    }
    const { client, who } = waiting
    if (result.type !== 'ok' || result.answer.type !== 'session')
      return this.#reply(client, waiting.id, result)
    const { session, connection: id, timeoutMs } = result.answer
    const name = request.toString(36)
    const connection = {
      id,
      name,
      who,
      client,
      session,
      timeoutMs,
      turns: new Turns(),
      outbox: new Outbox(),
      load: { count: 0, bytes: 0 },
      listening: undefined,
    }
    this.#connections.set(name, connection)
    this.#bySession.set(session, connection)
    this.#tick()
    const answer = { ...result.answer, connection: name, hasPages: true, zxid: this.#zxid }
    this.#reply(client, waiting.id, { type: 'ok', answer })
  }

  #finish(connection: Connection, turn: number, result: TreeResult): void {
    connection.outbox.add({ type: 'answer', turn, result, zxid: this.#zxid })
    this.#told.add(connection)
    const id = connection.turns.finish(turn)
    if (id !== undefined) this.#reply(connection.client, id, null, connection)
  }

  // Changes

  /** Tells the watchers of a change, and then its client. */
  #show({ txn, value }: Delivered): void {
    this.#zxid = txn.zxid
    if (txn.origin === null) return
    const change = txn.op as TreeChange
    const { answer, events } = value as Applied
    for (const one of events) {
      for (const connection of this.#watchers.fire(one)) this.#tell(connection, one.event)
    }
    const over = change.type === 'session' ? this.#bySession.get(change.id) : undefined
    if (txn.origin.server === this.#stage.context.id) {
      this.#settle(txn.origin.request, { type: 'ok', answer })
    }
    if (over !== undefined) this.#close(over)
  }

  #tell(connection: Connection, event: TreeEvent): void {
    this.#told.add(connection)
    if (connection.outbox.size < this.#config.newsMax)
      connection.outbox.add({ type: 'event', event })
    // The client does not listen. It may come back, and hear that it has missed something.
    else this.#close(connection)
  }

  #reply(to: NodeId, re: number, result: TreeResult | null, connection?: Connection): void {
    const { first, news } = connection?.outbox.take(this.#config.answerMax) ?? {
      first: 1,
      news: [],
    }
    const zxid = connection?.outbox.isWaiting === false ? this.#zxid : noZxid
    const reply: TreeReply = { type: 'TreeReply', re, result, first, news, zxid }
    this.#stage.context.send(to, reply)
  }
}

/** What a server can do without its leader. */
type Local = Extract<Ask, { readonly type: 'read' | 'watch' | 'rewatch' | 'unwatch' }>

const done: TreeResult = { type: 'ok', answer: { type: 'written', results: [] } }

function refused(code: ServerRefusal): TreeResult {
  return { type: 'refused', code }
}

/** What the leader must do for a request; `undefined` if this server can do it alone. */
function operationOf(ask: Ask, { session, id: connection }: Connection): TreeOperation | undefined {
  switch (ask.type) {
    case 'write':
      return { type: 'write', writes: ask.writes, session, connection }
    case 'read-latest':
      return { type: 'read', query: ask.query, session, connection }
    case 'sync':
      return { type: 'sync' }
    case 'close':
      return { type: 'close', session, connection }
    case 'read':
    case 'watch':
    case 'rewatch':
    case 'unwatch':
      return undefined
    default:
      return unreachable(ask)
  }
}
