import type { KeyObject } from 'node:crypto'
import type { IncomingMessage, RequestListener, Server } from 'node:http'
import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import type { TLSSocket } from 'node:tls'
import type { Milliseconds, NodeId, Shapes } from '@lockstep/process'
import { endsWithin } from '@lockstep/process/async'
import * as v from 'valibot'
import { type WebSocket, WebSocketServer } from 'ws'
import { type Codec, codecOf, plain } from '../codec.ts'
import { listenOn } from '../listen.ts'
import { Connection, type ConnectionEnd, socketOptions } from './connection.ts'
import { closeGracefully } from './graceful-close.ts'
import type { LinkLimits } from './link.ts'
import { PendingHandshakes } from './pending-handshakes.ts'
import { Quotas } from './quotas.ts'
import { ListenerHandshake, authMessages } from './secret.ts'
import {
  certificateRequiredStatus,
  followRenewals,
  isAdmitted,
  listeningOptions,
  type TlsOptions,
} from './tls.ts'
import {
  controlPath,
  goodbyeCode,
  type Hello,
  HelloSchema,
  linkPath,
  type RefusalCode,
  type Refused,
  tryDecode,
  type Welcome,
  wireVersion,
} from './wire.ts'

// Importing this module would also load Node's HTTP client, which costs 5 MB.
const { createServer } = process.getBuiltinModule('node:http')

/** A connection with a valid hello. */
export interface AcceptedLink {
  readonly hello: Hello
  readonly connection: Connection
  /** The IP address of the other side. */
  readonly address: string | undefined
  /** Sends the reason, closes the connection and counts the refusal. */
  readonly refuse: (code: RefusalCode, text: string) => void
}

/** Handles a connection's events after its handshake. */
export interface Handler {
  /** A frame of this many bytes arrived. */
  onFrame(frame: unknown, bytes: number): void
  onClosed(): void
}
export interface ServerOptions {
  readonly id: NodeId
  readonly cluster: string
  readonly host: string
  readonly port: number
  readonly limits: LinkLimits
  /** The maximum number of client links. */
  readonly linksMax: number
  readonly bootId: string
  /** Whether a node is a known peer, whose link is always admitted. */
  readonly isMember: (id: NodeId) => boolean
  /** The shapes that encode the responses to clients. */
  readonly shapes?: Shapes
  /** The secret that the other side must know, if there is one. */
  readonly secret: KeyObject | undefined
  readonly tls?: TlsOptions | undefined
  /**
   * Called for a connection with a valid hello. Returns the handler of its frames, or refuses the connection
   * and returns `undefined`.
   */
  accept(accepted: AcceptedLink): Handler | undefined
  /** A connection was refused. */
  readonly onRefused: (code: RefusalCode, text: string, hello: Hello | undefined) => void
  /** An accepted link was closed after a heartbeat timeout. */
  onSilent(hello: Hello): void
}

/** An inbound connection and its handshake state. */
interface InboundConnection {
  readonly connection: Connection
  readonly transport: Socket
  readonly path: string
  readonly deadline: NodeJS.Timeout
  hello?: Hello
  handshake?: ListenerHandshake | undefined
  handler?: Handler | undefined
  codec: Codec
}

/** The lowest limit on pending handshakes, so that a low `linksMax` leaves room for those of peers. */
export const handshakesMin = 64

/**
 * The size limit of the frames before a welcome; larger ones are not even decoded. A hello with
 * three names of 200 characters and fifty shapes is smaller.
 */
const helloBytesMax = 8_192

/**
 * Accepts the connections of peers, clients and control.
 *
 * The server checks the first frames before any other code sees the connection. If they are not valid, it
 * responds with a `Refused` frame and closes the connection.
 *
 * A connection with an Origin header is refused, because it comes from a browser. Otherwise any web site
 * could reach a node on the loopback address through its visitors.
 */
export class LinkServer {
  readonly #options: ServerOptions
  readonly #http: Server
  readonly #sockets: WebSocketServer
  readonly #handshakes: PendingHandshakes
  readonly #quotas: Quotas
  /** The TCP connections by their endpoints. With TLS, a request has another socket, which wraps one of them. */
  readonly #transports = new Map<string, Socket>()
  #incarnation = 0

  constructor(options: ServerOptions) {
    this.#options = options
    this.#handshakes = new PendingHandshakes(Math.max(handshakesMin, options.linksMax))
    this.#quotas = new Quotas(options.linksMax, options.isMember)
    this.#sockets = new WebSocketServer({
      noServer: true,
      ...socketOptions,
      maxPayload: options.limits.messageBytesMax,
      clientTracking: true,
    })
    this.#http = httpServerOf(options, (_, response) => {
      response.writeHead(426, { 'content-type': 'text/plain' })
      response.end('This is a Lockstep node. It speaks WebSocket.\n')
    })
    this.#http.on('connection', (transport) => this.#onTcpConnection(transport))
    this.#http.on('upgrade', (request, socket, head) => this.#upgrade(request, socket, head))
  }

  /** The accepted connections of peers and clients. */
  get established(): readonly Connection[] {
    return this.#quotas.dataLinks
  }

  /**
   * Listens and returns the port.
   *
   * @throws `HostError` with code `port-taken`.
   */
  listen(incarnation: number): Promise<number> {
    this.#incarnation = incarnation
    const { host, port } = this.#options
    return listenOn(this.#http, { host, port })
  }

  /** Closes all connections. Messages that were already sent can still arrive for `graceMs`. */
  async close(graceMs: Milliseconds): Promise<void> {
    if (graceMs > 0) await this.#closeGracefully(graceMs)
    for (const connection of this.established) connection.heal()
    for (const socket of this.#sockets.clients) socket.terminate()
    for (const transport of this.#transports.values()) transport.destroy()
    await new Promise<void>((resolve) => this.#http.close(() => resolve()))
  }

  async #closeGracefully(graceMs: Milliseconds): Promise<void> {
    const sockets = [...this.#sockets.clients]
    const closed = sockets.map(
      (socket) =>
        new Promise<void>((resolve) => {
          socket.once('close', () => resolve())
          socket.close(goodbyeCode, 'the node is stopping')
        }),
    )
    await endsWithin(Promise.all(closed), { timeoutMs: graceMs })
  }

  #onTcpConnection(transport: Socket): void {
    const ends = endpointsOf(transport)
    this.#transports.set(ends, transport)
    transport.once('close', () => {
      if (this.#transports.get(ends) === transport) this.#transports.delete(ends)
      this.#handshakes.leave(transport)
    })
    const evicted = this.#handshakes.enter(transport)
    if (evicted === undefined) return
    const text = `too many connections have not completed the handshake, so the oldest one from ${evicted.remoteAddress} was closed`
    evicted.destroy()
    this.#options.onRefused('too-many-links', text, undefined)
  }

  #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on('error', () => undefined)
    const path = request.url
    const { tls } = this.#options
    const secure = request.socket as TLSSocket
    if (tls !== undefined && !isAdmitted(secure, tls)) {
      const text = `${secure.remoteAddress} has no certificate that the ca has signed (${secure.authorizationError})`
      this.#options.onRefused('bad-tls', text, undefined)
      return rejectUpgrade(socket, `${certificateRequiredStatus} Unauthorized`)
    }
    if (request.headers.origin !== undefined) return rejectUpgrade(socket, '403 Forbidden')
    if (path !== linkPath && path !== controlPath) return rejectUpgrade(socket, '404 Not Found')
    this.#sockets.handleUpgrade(request, socket, head, (webSocket) =>
      this.#onWebSocket(webSocket, path, request.socket),
    )
  }

  #onWebSocket(socket: WebSocket, path: string, transport: Socket): void {
    const events = {
      onFrame: (bytes: Buffer) => this.#receive(inbound, bytes),
      onEnd: (how: ConnectionEnd) => this.#onEnd(inbound, how),
    }
    const deadline = setTimeout(() => {
      if (inbound.hello === undefined)
        this.#refuse(inbound, 'malformed', 'no hello arrived in time')
      else this.#refuse(inbound, 'unproven', authMessages.unproven)
    }, this.#options.limits.handshakeMs)
    const connection = new Connection(socket, events, transport)
    const inbound: InboundConnection = { connection, transport, path, deadline, codec: plain }
    socket.on('error', (error: Error & { code?: string }) => {
      // ws has already closed the connection with a code for the error.
      const tooLarge = error.code === 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH'
      this.#options.onRefused(tooLarge ? 'too-large' : 'malformed', error.message, inbound.hello)
    })
  }

  #receive(inbound: InboundConnection, bytes: Buffer): void {
    const { connection, handler, codec } = inbound
    if (!connection.isOpen) return
    if (handler !== undefined) return handler.onFrame(tryDecode(bytes, codec), bytes.length)
    if (bytes.length > helloBytesMax)
      return this.#refuse(inbound, 'too-large', 'the first frame must be a hello')
    const frame = tryDecode(bytes)
    if (inbound.hello === undefined) {
      const checked = this.#validateHello(frame, inbound.path)
      if (!('role' in checked)) return this.#refuse(inbound, checked.code, checked.text)
      inbound.hello = checked
      inbound.handshake = this.#handshake(checked)
      if (inbound.handshake !== undefined)
        return connection.send(plain.encode(inbound.handshake.challenge))
    } else if (inbound.handshake?.verify(frame) !== true) {
      return this.#refuse(inbound, 'wrong-secret', authMessages['wrong-secret'])
    }
    this.#welcome(inbound, inbound.hello)
  }

  #welcome(inbound: InboundConnection, hello: Hello): void {
    const { connection, transport, handshake } = inbound
    const { id, bootId, shapes, limits } = this.#options
    clearTimeout(inbound.deadline)
    const refuse = (code: RefusalCode, text: string): void => this.#refuse(inbound, code, text)
    const overQuota = this.#quotas.admit(hello, connection)
    if (overQuota !== undefined) return refuse('too-many-links', overQuota)
    const address = transport.remoteAddress
    inbound.handler = this.#options.accept({ hello, connection, address, refuse })
    if (inbound.handler === undefined) return
    this.#handshakes.leave(this.#transports.get(endpointsOf(transport)) ?? transport)
    if (hello.role !== 'control') inbound.codec = codecOf(hello.shapes)
    const welcome: Welcome = {
      type: 'welcome',
      id,
      incarnation: this.#incarnation,
      bootId,
      ...(hello.role !== 'client' || shapes === undefined ? {} : { shapes }),
      ...(handshake === undefined ? {} : { proof: handshake.proof }),
    }
    connection.send(plain.encode(welcome))
    connection.startHeartbeat(limits.silenceMs)
  }

  #refuse({ connection, hello }: InboundConnection, code: RefusalCode, text: string): void {
    if (!connection.isOpen) return
    const refused: Refused = { type: 'refused', code, text }
    connection.send(plain.encode(refused))
    closeGracefully(connection.socket, 1008, code)
    this.#options.onRefused(code, text, hello)
  }

  #onEnd({ connection, deadline, hello, handler }: InboundConnection, how: ConnectionEnd): void {
    clearTimeout(deadline)
    this.#quotas.release(connection)
    if (how === 'silent' && hello !== undefined) this.#options.onSilent(hello)
    handler?.onClosed()
  }

  #handshake(hello: Hello): ListenerHandshake | undefined {
    const { id, secret } = this.#options
    return secret && new ListenerHandshake(id, hello, secret)
  }

  #validateHello(
    frame: unknown,
    path: string,
  ): Hello | { readonly code: RefusalCode; readonly text: string } {
    const { id, cluster, secret } = this.#options
    const parsed = v.safeParse(HelloSchema, frame)
    if (!parsed.success)
      return {
        code: 'malformed',
        text: `the first frame must be a hello: ${v.summarize(parsed.issues)}`,
      }
    const hello = parsed.output
    if (hello.version !== wireVersion)
      return {
        code: 'wrong-version',
        text: `this node speaks version ${wireVersion} of the protocol`,
      }
    if (hello.cluster !== cluster)
      return { code: 'wrong-cluster', text: 'this node belongs to another cluster' }
    if (hello.role !== 'control' && hello.to !== id)
      return { code: 'wrong-node', text: `this is ${id}, not ${hello.to}` }
    if ((hello.role === 'control') !== (path === controlPath))
      return {
        code: 'wrong-role',
        text: `control links use ${controlPath}, all others use ${linkPath}`,
      }
    if ((secret === undefined) !== (hello.nonce === undefined)) {
      const code = secret === undefined ? 'no-secret' : 'secret-needed'
      return { code, text: authMessages[code] }
    }
    return hello
  }
}

function httpServerOf(
  { limits, tls, onRefused }: ServerOptions,
  listener: RequestListener,
): Server {
  const { handshakeMs } = limits
  const timeouts = { headersTimeout: handshakeMs, connectionsCheckingInterval: handshakeMs }
  if (tls === undefined) return createServer(timeouts, listener)
  const options = { ...timeouts, ...listeningOptions(tls), handshakeTimeout: handshakeMs }
  const server = followRenewals(
    process.getBuiltinModule('node:https').createServer(options, listener),
    tls,
  )
  return server.on('tlsClientError', ({ code }: NodeJS.ErrnoException) => {
    if (code !== 'ERR_SSL_HTTP_REQUEST') return
    onRefused('bad-tls', 'a node or a client tried to connect without TLS', undefined)
  })
}

function endpointsOf({ localAddress, remoteAddress, remotePort }: Socket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`
}

function rejectUpgrade(socket: Duplex, status: string): void {
  const head = `HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`
  socket.end(head, () => socket.destroy())
}
