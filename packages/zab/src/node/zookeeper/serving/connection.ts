import type { ShownClient } from '@lockstep/host'
import type { Milliseconds } from '@lockstep/process'
import type { Load } from '../../../core/admission.ts'
import { noZxid, type Zxid } from '../../../core/zxid.ts'
import type { TreeEvent } from '../../../tree/event.ts'
import type { SessionId } from '../../../tree/znode.ts'
import { Frames } from '../wire/frames.ts'
import { JuteWriter } from '../wire/jute.ts'
import { type Granted, type Reply, writeEvent, writeGranted, writeReply } from '../wire/replies.ts'
import { type Connect, connectOf, type Request, requestOf } from '../wire/requests.ts'
import { Credentials } from './access.ts'
import { outcomeText, requestText } from './shown.ts'
import { Traffic } from './traffic.ts'

/** The socket of a client, as far as a server needs it. */
export interface Socket {
  readonly address: string
  readonly port: number
  /** Sends bytes. The front hears by `written` when the operating system has taken them. */
  write(bytes: Buffer): void
  /** Stops or continues reading. */
  setPaused(isPaused: boolean): void
  /** Closes the socket, after a short while for what was written. */
  end(): void
}

/** A request that has arrived and has no reply yet. */
export interface Asked<Asking = Request | Connect> {
  readonly xid: number
  readonly request: Asking
  readonly at: Milliseconds
  /** Takes the outcome for people, if somebody looks. */
  readonly show?: ((outcome: string) => void) | undefined
}

/** The session that uses a connection. */
export interface Attached {
  readonly session: SessionId
  /** The transaction that brought the session here, as text. */
  readonly connection: string
  readonly timeoutMs: Milliseconds
}

/** What all connections of a server share. */
export interface Shared {
  readonly traffic: Traffic
  /** The connections that have something to send at the end of this turn. */
  readonly writing: Set<Connection>
}

interface Last {
  readonly type: string
  readonly xid: number
  readonly zxid: Zxid
  readonly at: Milliseconds
  readonly latency: Milliseconds
}

/** A connect has 45 bytes. */
const connectBytesMax = 1024

/** A connection of a ZooKeeper client: its bytes in both directions, and what the server knows of it. */
export class Connection {
  readonly socket: Socket
  readonly credentials: Credentials
  readonly frames: Frames = new Frames()
  readonly traffic: Traffic = new Traffic()
  /** Its requests that wait for the leader. */
  readonly load: Load = { count: 0, bytes: 0 }
  readonly openedAt: Milliseconds
  attached: Attached | undefined
  shown: ShownClient | undefined
  /** The request whose turn it is, if that could not begin yet. */
  next: Asked | undefined
  /** Whether a request is in flight that no other may follow before its reply. */
  isBarred = false
  /** Whether there was a sign of life since the leader was last told. */
  isHeard = false
  /** Whether the client has sent its last byte. It may still wait for replies. */
  hasEnded = false
  /** The last request that was answered, for `cons`. */
  last: Last = { type: 'NA', xid: 0, zxid: noZxid, at: 0, latency: 0 }
  readonly #shared: Shared
  readonly #out = new JuteWriter()
  /** The bytes that the socket has, and the operating system has not. */
  #writingBytes = 0

  constructor(socket: Socket, shared: Shared, now: Milliseconds) {
    this.socket = socket
    this.credentials = new Credentials(socket.address)
    this.openedAt = now
    this.#shared = shared
  }

  get name(): string {
    return `${this.socket.address}:${this.socket.port}`
  }

  /** Whether the next request is a ping, or the first of the connection. These never wait for their share of time. */
  get expectsHeartbeat(): boolean {
    return this.attached === undefined || (this.next === undefined && this.frames.hasPing)
  }

  /** How many bytes wait for the client to read. */
  get unsentBytes(): number {
    return this.#out.length + this.#writingBytes
  }

  /**
   * Takes the next request from what has arrived; `undefined` until it is whole.
   *
   * @throws {MalformedError} for a frame that cannot be answered.
   */
  take(bytesMax: number, at: Milliseconds): Asked | undefined {
    const frame = this.frames.next(this.attached === undefined ? connectBytesMax : bytesMax)
    if (frame === undefined) return undefined
    this.traffic.received++
    this.#shared.traffic.received++
    if (this.attached === undefined) return { xid: 0, request: connectOf(frame), at }
    const { xid, request } = requestOf(frame)
    const show = request.type === 'ping' ? undefined : this.shown?.asked(requestText(request))
    return { xid, request, at, show }
  }

  /** `zxid` is the last transaction that the reply reflects, and `isTxn` says that it is the request's own. */
  reply(asked: Asked, reply: Reply, { zxid, now, isTxn }: Answered): void {
    const { xid, request, at, show } = asked
    writeReply(this.#writer, xid, zxid, reply)
    this.traffic.answered(now - at)
    this.#shared.traffic.answered(now - at)
    this.last = { type: request.type, xid, zxid, at: now, latency: now - at }
    show?.(outcomeText(reply, isTxn ? zxid : undefined))
  }

  grant(granted: Granted, { hasReadOnly }: Connect): void {
    writeGranted(this.#writer, granted, hasReadOnly)
    this.#countSent()
  }

  tell(event: Omit<TreeEvent, 'zxid'>): void {
    writeEvent(this.#writer, event)
    this.#countSent()
  }

  /** Answers a four-letter word. */
  say(text: string): void {
    this.#writer.raw(text)
    this.#countSent()
  }

  /** Hands what has gathered to the socket, in one write. */
  flush(): void {
    if (this.#out.length === 0) return
    this.#writingBytes += this.#out.length
    this.socket.write(this.#out.take())
  }

  written(bytes: number): void {
    this.#writingBytes -= bytes
  }

  get #writer(): JuteWriter {
    this.#shared.writing.add(this)
    return this.#out
  }

  #countSent(): void {
    this.traffic.sent++
    this.#shared.traffic.sent++
  }
}

/** When a request was answered. */
export interface Answered {
  readonly zxid: Zxid
  readonly now: Milliseconds
  readonly isTxn: boolean
}
