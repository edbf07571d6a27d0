import type { KeyObject } from 'node:crypto'
import type { IncomingMessage, Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Duplex } from 'node:stream'
import type { Milliseconds, NodeId, Shapes } from '@lockstep/process'
import * as v from 'valibot'
import { WebSocket, WebSocketServer } from 'ws'
import { type Codec, codecOf, plain } from '../codec.ts'
import { HostError } from '../host-error.ts'
import { hangUp } from './hang-up.ts'
import type { LinkLimits } from './link.ts'
import { ListenerHandshake, secretTexts } from './secret.ts'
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

// An import of this module would also load the HTTP client of Node, with 5 MB.
const { createServer } = process.getBuiltinModule('node:http')

/** A connection with a valid hello. */
export interface AcceptedLink {
  readonly hello: Hello
  readonly socket: WebSocket
  /** The IP address of the other side. */
  readonly address: string | undefined
  /** Tells the other side why, closes the connection and counts the refusal. */
  readonly refuse: (code: RefusalCode, text: string) => void
}

/** Takes the events of a connection after its welcome. */
export interface Handler {
  /** A frame of this many bytes arrived. */
  onFrame(frame: unknown, bytes: number): void
  onClosed(): void
}

/** Says how a server listens. */
export interface ServerOptions {
  readonly id: NodeId
  readonly cluster: string
  readonly host: string
  readonly port: number
  readonly limits: LinkLimits
  readonly linksMax: number
  /** The shapes that encode the answers to clients. */
  readonly shapes?: Shapes
  /** The secret that the other side must know, if there is one. */
  readonly secret: KeyObject | undefined
  /**
   * Takes a connection with a valid hello. Returns the handler of its frames, or refuses the
   * connection and returns `undefined`.
   */
  accept(accepted: AcceptedLink): Handler | undefined
  /** A connection was refused. */
  onRefused(code: RefusalCode, text: string, hello: Hello | undefined): void
}

/**
 * The size limit of the frames before a welcome; larger ones are not even decoded. A hello with
 * three names of 200 characters and fifty shapes is smaller.
 */
const helloBytesMax = 8_192

/**
 * Accepts the connections of peers, clients and control.
 *
 * The server checks the first frames before any other code sees the connection. If they are not
 * valid, it answers with a `Refused` frame and closes the connection.
 *
 * A connection with an Origin header is refused, because it comes from a browser. Otherwise any web
 * site could reach a node on the loopback address through its visitors.
 */
export class LinkServer {
  readonly #options: ServerOptions
  readonly #http: Server
  readonly #sockets: WebSocketServer
  #incarnation = 0

  constructor(options: ServerOptions) {
    this.#options = options
    this.#sockets = new WebSocketServer({
      noServer: true,
      perMessageDeflate: false,
      maxPayload: options.limits.messageBytesMax,
      clientTracking: true,
    })
    const { handshakeMs } = options.limits
    const timeouts = { headersTimeout: handshakeMs, connectionsCheckingInterval: handshakeMs }
    this.#http = createServer(timeouts, (_, response) => {
      response.writeHead(426, { 'content-type': 'text/plain' })
      response.end('This is a Lockstep node. It speaks WebSocket.\n')
    })
    // Half of these may be WebSockets. The others did not ask for one yet, and have little time.
    this.#http.maxConnections = 2 * options.linksMax
    this.#http.on('upgrade', (request, socket, head) => this.#upgrade(request, socket, head))
  }

  /**
   * Listens and returns the port.
   *
   * @throws `HostError` with code `port-taken`.
   */
  async listen(incarnation: number): Promise<number> {
    this.#incarnation = incarnation
    const { host, port } = this.#options
    await new Promise<void>((resolve, reject) => {
      this.#http.once('error', (error: NodeJS.ErrnoException) => {
        if (error.code !== 'EADDRINUSE') return reject(error)
        const text = `port ${port} of ${host} is in use. Choose another port, or 0 for any free port.`
        reject(new HostError('port-taken', text, { cause: error }))
      })
      this.#http.listen(port, host, resolve)
    })
    const address: AddressInfo | string | null = this.#http.address()
    if (address === null || typeof address === 'string')
      throw new Error('the server has no address')
    return address.port
  }

  /** Closes all connections. Messages that were already sent can still arrive for `patienceMs`. */
  async close(patienceMs: Milliseconds): Promise<void> {
    if (patienceMs > 0) await this.#sayGoodbye(patienceMs)
    for (const socket of this.#sockets.clients) socket.terminate()
    this.#http.closeAllConnections()
    await new Promise<void>((resolve) => this.#http.close(() => resolve()))
  }

  async #sayGoodbye(patienceMs: Milliseconds): Promise<void> {
    const sockets = [...this.#sockets.clients]
    const closed = sockets.map(
      (socket) =>
        new Promise<void>((resolve) => {
          socket.once('close', () => resolve())
          socket.close(goodbyeCode, 'the node is stopping')
        }),
    )
    let patience: NodeJS.Timeout | undefined
    const overdue = new Promise<void>((resolve) => {
      patience = setTimeout(resolve, patienceMs)
    })
    await Promise.race([Promise.all(closed), overdue])
    clearTimeout(patience)
  }

  #upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on('error', () => undefined)
    const path = request.url
    if (request.headers.origin !== undefined) return turnAway(socket, '403 Forbidden')
    if (path !== linkPath && path !== controlPath) return turnAway(socket, '404 Not Found')
    this.#sockets.handleUpgrade(request, socket, head, (webSocket) =>
      this.#connected(webSocket, path, request.socket.remoteAddress),
    )
  }

  #connected(socket: WebSocket, path: string, address: string | undefined): void {
    let handler: Handler | undefined
    let hello: Hello | undefined
    let handshake: ListenerHandshake | undefined
    let codec: Codec = plain
    const refuse = (code: RefusalCode, text: string): void => {
      if (socket.readyState !== WebSocket.OPEN) return
      const refused: Refused = { type: 'refused', code, text }
      socket.send(plain.encode(refused))
      hangUp(socket, 1008, code)
      this.#options.onRefused(code, text, hello)
    }
    const { limits, linksMax } = this.#options
    socket.on('error', (error: Error & { code?: string }) => {
      // ws has already closed the connection with a code for the error.
      const tooLarge = error.code === 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH'
      this.#options.onRefused(tooLarge ? 'too-large' : 'malformed', error.message, hello)
    })
    if (this.#sockets.clients.size > linksMax)
      return refuse('too-many-links', `this node accepts at most ${linksMax} connections`)
    const patience = setTimeout(() => {
      if (hello === undefined) refuse('malformed', 'no hello arrived in time')
      else refuse('unproven', secretTexts.unproven)
    }, limits.handshakeMs)
    socket.on('message', (bytes: Buffer) => {
      if (socket.readyState !== WebSocket.OPEN) return
      if (handler !== undefined) return handler.onFrame(tryDecode(bytes, codec), bytes.length)
      if (bytes.length > helloBytesMax)
        return refuse('too-large', 'the first frame must be a hello')
      const frame = tryDecode(bytes)
      if (hello === undefined) {
        const checked = this.#check(frame, path)
        if (!('role' in checked)) return refuse(checked.code, checked.text)
        hello = checked
        handshake = this.#handshake(hello)
        if (handshake !== undefined) return socket.send(plain.encode(handshake.challenge))
      } else if (handshake?.takes(frame) !== true) {
        return refuse('wrong-secret', secretTexts['wrong-secret'])
      }
      clearTimeout(patience)
      handler = this.#options.accept({ hello, socket, address, refuse })
      if (hello.role !== 'control') codec = codecOf(hello.shapes)
      const { shapes } = this.#options
      const welcome: Welcome = {
        type: 'welcome',
        id: this.#options.id,
        incarnation: this.#incarnation,
        ...(hello.role !== 'client' || shapes === undefined ? {} : { shapes }),
        ...(handshake === undefined ? {} : { proof: handshake.proof }),
      }
      if (handler !== undefined) socket.send(plain.encode(welcome))
    })
    socket.on('close', () => {
      clearTimeout(patience)
      handler?.onClosed()
    })
  }

  #handshake(hello: Hello): ListenerHandshake | undefined {
    const { id, secret } = this.#options
    return secret && new ListenerHandshake(id, hello, secret)
  }

  #check(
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
      return { code, text: secretTexts[code] }
    }
    return hello
  }
}

function turnAway(socket: Duplex, status: string): void {
  const head = `HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`
  socket.end(head, () => socket.destroy())
}
