import type { Reply, Statement, Store } from '../statement.ts'
import type { QueueRead } from './redis/queue-read.ts'

/** A statement on its way through a proxy. */
export interface Command {
  readonly statement: Statement
  readonly connection: Connection
  /** A released command is sent once all before it on its connection are done. */
  readonly state: 'held' | 'released' | 'sent' | 'done'
  /** Whether Redis may keep it until data arrives, as with `BLPOP`. */
  readonly isBlocking: boolean
  /** Present if it takes a message from a queue in Redis. `answerEmpty` releases it, but the server never sees it. */
  readonly queueRead?: (QueueRead & { answerEmpty(): void }) | undefined
  /** Present for an SQL statement that is not prepared. Releases it, but the server gets one that matches no row. */
  readonly releaseAsEmpty?: (() => void) | undefined
  /** Set when it is done. A lost reply is recorded too. */
  readonly reply: Reply | undefined
  /** With `lost-reply`, the server executes it, and the connection is cut in place of the reply. Only a held command reacts. */
  release(fault?: 'lost-reply'): void
}

/** One connection of the service, with the proxy's own to the server. */
export interface Connection {
  readonly store: Store
  /** MySQL's id of the connection. */
  readonly threadId: number | undefined
  /** Whether the handshake is still in progress. */
  readonly isOpening: boolean
  /** As of the last reply. For Redis, it is true from `WATCH` or `MULTI` to their end. */
  readonly isInTransaction: boolean
  /** Whether it holds a lock that ends with it, from `GET_LOCK` or `LOCK TABLES`. */
  readonly hasSessionLock: boolean
  /** The commands that are not done, oldest first. */
  readonly queue: readonly Command[]
  /** Closes both sides. Its commands are done, with the reply `closed`. */
  cut(): void
}

/** Decides when commands go on. Its methods may release commands and cut connections. */
export interface ProxyListener {
  /** Called as each command arrives, also behind a held one. It stays held until it is released. */
  onCommand(command: Command): void
  /** Called once for each command, after it has left its queue. */
  onDone(command: Command): void
  /** Called when a connection opens, logs in or closes, and when a Pub/Sub message reaches it. */
  onEvent(connection: Connection, event: 'open' | 'login' | 'close' | 'message'): void
  /** Called when a connection is cut because its traffic cannot be followed, such as TLS or an oversized frame. */
  onUnreadable(reason: string): void
}

/** A proxy on a loopback port. */
export interface Proxy {
  readonly port: number
  readonly connections: ReadonlySet<Connection>
  close(): Promise<void>
}
