import { createServer as createHttp1 } from 'node:http'
import {
  type Http2Session,
  type IncomingHttpHeaders,
  performServerHandshake,
  type ServerHttp2Stream,
} from 'node:http2'
import { createServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer, type Server as TlsServer, type TLSSocket } from 'node:tls'
import { type GatewayNode, isAdmitted, listeningOptions, type TlsOptions } from '@lockstep/host'
import { followRenewals, listenOn } from '@lockstep/host/internal'
import type { Milliseconds } from '@lockstep/process'
import type { ServerState } from './call.ts'
import { bufferedBytesMax, Connection } from './connection.ts'
import { withAuthorityFilter } from './filtered-socket.ts'
import { serveGrpc } from './grpc.ts'
import { serveHttp } from './http.ts'

const connectionsMax = 4096
/** The timeout for a new connection's handshake and first bytes. */
const handshakeTimeoutMs: Milliseconds = 10_000
/** The TCP keep-alive delay, so that the watches of a dead host are eventually closed. */
const keepAliveMs: Milliseconds = 30_000
const windowBytes = 1024 * 1024

/** As in etcd, an idle connection stays, and the body of a stream may take any time. */
const http1Options = { keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: handshakeTimeoutMs }

const http2Options = {
  settings: { maxConcurrentStreams: 4096, initialWindowSize: windowBytes },
  // In megabytes. Node's own limit must not end streams before ours does.
  maxSessionMemory: (4 * bufferedBytesMax) / 2 ** 20,
  // Clients end every watch with a reset, and Node closes a connection after 1,000 of them by default.
  streamResetBurst: 100_000,
  streamResetRate: 10_000,
}

const preface = 'PRI '

/** One port that serves gRPC and JSON. The first bytes of a connection determine the HTTP version. */
export class Listener {
  readonly #state: ServerState
  readonly #monitorClient: GatewayNode['show']
  readonly #server: Server
  readonly #http1 = createHttp1(http1Options)
  readonly #sockets = new Set<Socket>()
  readonly #sessions = new Set<Http2Session>()
  readonly #connections = new WeakMap<Socket, Connection>()

  constructor(state: ServerState, tls: TlsOptions | undefined, show: GatewayNode['show']) {
    this.#state = state
    this.#monitorClient = show
    this.#server =
      tls === undefined
        ? createServer((socket) => this.#detectProtocol(socket))
        : followRenewals(this.#secureServer(tls), tls)
    this.#server.maxConnections = connectionsMax
    this.#server.on('drop', () =>
      state.warn('refused a client: too many connections', { connectionsMax }),
    )
    this.#server.on('connection', (socket) => {
      this.#sockets.add(socket.setNoDelay().setKeepAlive(true, keepAliveMs))
      socket.on('error', () => undefined).once('close', () => this.#sockets.delete(socket))
    })
    this.#http1.on('request', (input, output) => {
      const { method = '', url = '', headers, socket } = input
      const begin = (status: number, head: Readonly<Record<string, string>>): void =>
        void output.writeHead(status, head)
      const exchange = { method, url, headers, input, output, begin }
      serveHttp(state, this.#connections.get(socket) as Connection, exchange)
    })
  }

  /**
   * Listens, and returns the port.
   *
   * @throws `HostError` with code `port-taken`.
   */
  async listen({ host, port }: GatewayNode['listen']): Promise<number> {
    const boundPort = await listenOn(this.#server, { host, port })
    this.#server.on('error', ({ message }) =>
      this.#state.warn('could not accept a client', { why: message }),
    )
    // Only this starts the timer that enforces `headersTimeout`.
    this.#http1.emit('listening')
    return boundPort
  }

  /** Stops accepting connections, and tells clients to start no new calls. */
  drain(): void {
    this.#server.close()
    for (const session of this.#sessions) session.close()
  }

  /** Destroys all connections. */
  destroy(): void {
    this.#http1.close()
    for (const session of this.#sessions) session.destroy()
    for (const socket of this.#sockets) socket.destroy()
  }

  #secureServer(tls: TlsOptions): TlsServer {
    const options = {
      ...listeningOptions(tls),
      ALPNProtocols: ['h2', 'http/1.1'],
      handshakeTimeout: handshakeTimeoutMs,
    }
    const refuse = (socket: TLSSocket, why: string): void => {
      this.#state.warn('refused a client in the TLS handshake', { from: socket.remoteAddress, why })
      socket.destroy()
    }
    return createTlsServer(options, (socket) => {
      if (isAdmitted(socket, tls)) this.#detectProtocol(socket)
      else refuse(socket, String(socket.authorizationError))
    }).on('tlsClientError', (error: NodeJS.ErrnoException, socket) =>
      refuse(socket, error.code ?? error.message),
    )
  }

  #detectProtocol(socket: Socket): void {
    const timer = setTimeout(() => socket.destroy(), handshakeTimeoutMs)
    socket.on('error', () => undefined).once('close', () => clearTimeout(timer))
    const sniff = (): void => {
      const first = socket.read(preface.length) as Buffer | null
      if (first === null) return
      if (first.length < preface.length) return void socket.destroy()
      clearTimeout(timer)
      socket.off('readable', sniff).unshift(first)
      const connection = new Connection(socket, this.#monitorClient)
      if (first.toString() === preface) return this.#serveHttp2(socket, connection)
      this.#connections.set(socket, connection)
      this.#http1.emit('connection', socket)
    }
    socket.on('readable', sniff)
  }

  #serveHttp2(socket: Socket, connection: Connection): void {
    const session = performServerHandshake(withAuthorityFilter(socket), http2Options)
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
      return serveGrpc(this.#state, connection, stream, headers)
    }
    const { ':method': method = '', ':path': url = '' } = headers
    const begin = (status: number, head: Readonly<Record<string, string>>): void => {
      if (!stream.closed && !stream.destroyed) stream.respond({ ':status': status, ...head })
    }
    serveHttp(this.#state, connection, {
      method,
      url,
      headers,
      input: stream,
      output: stream,
      begin,
    })
  }
}
