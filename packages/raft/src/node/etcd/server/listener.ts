import { once } from 'node:events'
import { createServer as createHttp1 } from 'node:http'
import {
  type Http2Session,
  type IncomingHttpHeaders,
  performServerHandshake,
  type ServerHttp2Stream,
} from 'node:http2'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer, type Server as TlsServer, type TLSSocket } from 'node:tls'
import {
  type GatewayNode,
  HostError,
  isAdmitted,
  listeningOptions,
  type TlsOptions,
} from '@lockstep/host'
import { followRenewals } from '@lockstep/host/internal'
import type { Milliseconds } from '@lockstep/process'
import type { Site } from './call.ts'
import { Connection, heldBytesMax } from './connection.ts'
import { filtered } from './filtered.ts'
import { serveGrpc } from './grpc.ts'
import { serveHttp } from './http.ts'

const connectionsMax = 4096
/** How long a new connection may stay silent. */
const greetingMs: Milliseconds = 10_000
/** TCP probes a connection that is idle this long, so that the watches of a vanished machine end. */
const probeAfterMs: Milliseconds = 30_000
const windowBytes = 1024 * 1024

/** As in etcd, an idle connection stays, and the body of a stream may take any time. */
const http1Options = { keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: greetingMs }

const http2Options = {
  settings: { maxConcurrentStreams: 4096, initialWindowSize: windowBytes },
  // In megabytes. Node's own limit must not end streams before ours does.
  maxSessionMemory: (4 * heldBytesMax) / 2 ** 20,
  // Clients end every watch with a reset, and Node closes a connection after 1,000 of them by default.
  streamResetBurst: 100_000,
  streamResetRate: 10_000,
}

const preface = 'PRI '

/** One port that serves gRPC and JSON. The first bytes of a connection tell the version of HTTP. */
export class Listener {
  readonly #site: Site
  readonly #show: GatewayNode['show']
  readonly #server: Server
  readonly #http1 = createHttp1(http1Options)
  readonly #sockets = new Set<Socket>()
  readonly #sessions = new Set<Http2Session>()
  readonly #connections = new WeakMap<Socket, Connection>()

  constructor(site: Site, tls: TlsOptions | undefined, show: GatewayNode['show']) {
    this.#site = site
    this.#show = show
    this.#server =
      tls === undefined
        ? createServer((socket) => this.#greet(socket))
        : followRenewals(this.#secureServer(tls), tls)
    this.#server.maxConnections = connectionsMax
    this.#server.on('drop', () =>
      site.warn('refused a client: too many connections', { connectionsMax }),
    )
    this.#server.on('connection', (socket) => {
      this.#sockets.add(socket.setNoDelay().setKeepAlive(true, probeAfterMs))
      socket.on('error', () => undefined).once('close', () => this.#sockets.delete(socket))
    })
    this.#http1.on('request', (input, output) => {
      const { method = '', url = '', headers, socket } = input
      const begin = (status: number, head: Readonly<Record<string, string>>): void =>
        void output.writeHead(status, head)
      const exchange = { method, url, headers, input, output, begin }
      serveHttp(site, this.#connections.get(socket) as Connection, exchange)
    })
  }

  /**
   * Listens, and returns the port.
   *
   * @throws `HostError` with code `port-taken`.
   */
  async listen({ host, port }: GatewayNode['listen']): Promise<number> {
    try {
      await once(this.#server.listen(port, host), 'listening')
    } catch (cause) {
      if ((cause as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw cause
      const text = `port ${port} of ${host} is in use. Choose another port, or 0 for any free port.`
      throw new HostError('port-taken', text, { cause })
    }
    this.#server.on('error', ({ message }) =>
      this.#site.warn('could not accept a client', { why: message }),
    )
    // Only this starts the timer that enforces `headersTimeout`.
    this.#http1.emit('listening')
    return (this.#server.address() as AddressInfo).port
  }

  /** Takes no more connections, and tells clients to start no more calls. */
  drain(): void {
    this.#server.close()
    for (const session of this.#sessions) session.close()
  }

  /** Breaks all connections. */
  cut(): void {
    this.#http1.close()
    for (const session of this.#sessions) session.destroy()
    for (const socket of this.#sockets) socket.destroy()
  }

  #secureServer(tls: TlsOptions): TlsServer {
    const options = {
      ...listeningOptions(tls),
      ALPNProtocols: ['h2', 'http/1.1'],
      handshakeTimeout: greetingMs,
    }
    const refuse = (socket: TLSSocket, why: string): void => {
      this.#site.warn('refused a client in the TLS handshake', { from: socket.remoteAddress, why })
      socket.destroy()
    }
    return createTlsServer(options, (socket) => {
      if (isAdmitted(socket, tls)) this.#greet(socket)
      else refuse(socket, String(socket.authorizationError))
    }).on('tlsClientError', (error: NodeJS.ErrnoException, socket) =>
      refuse(socket, error.code ?? error.message),
    )
  }

  #greet(socket: Socket): void {
    const silence = setTimeout(() => socket.destroy(), greetingMs)
    socket.on('error', () => undefined).once('close', () => clearTimeout(silence))
    const look = (): void => {
      const first = socket.read(preface.length) as Buffer | null
      if (first === null) return
      if (first.length < preface.length) return void socket.destroy()
      clearTimeout(silence)
      socket.off('readable', look).unshift(first)
      const connection = new Connection(socket, this.#show)
      if (first.toString() === preface) return this.#serveHttp2(socket, connection)
      this.#connections.set(socket, connection)
      this.#http1.emit('connection', socket)
    }
    socket.on('readable', look)
  }

  #serveHttp2(socket: Socket, connection: Connection): void {
    const session = performServerHandshake(filtered(socket), http2Options)
    this.#sessions.add(session)
    session.on('error', () => undefined).once('close', () => this.#sessions.delete(session))
    session.once('connect', () => session.destroyed || session.setLocalWindowSize(4 * windowBytes))
    session.on('stream', (stream, headers) => this.#serveStream(connection, stream, headers))
  }

  #serveStream(
    connection: Connection,
    stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
  ): void {
    stream.on('error', () => undefined)
    if (
      headers['content-type']?.startsWith('application/grpc') === true &&
      headers.origin === undefined
    ) {
      return serveGrpc(this.#site, connection, stream, headers)
    }
    const { ':method': method = '', ':path': url = '' } = headers
    const begin = (status: number, head: Readonly<Record<string, string>>): void => {
      if (!stream.closed && !stream.destroyed) stream.respond({ ':status': status, ...head })
    }
    serveHttp(this.#site, connection, {
      method,
      url,
      headers,
      input: stream,
      output: stream,
      begin,
    })
  }
}
