import { createServer, type Server, type Socket } from 'node:net'
import { createServer as createTlsServer, type Server as TlsServer, type TLSSocket } from 'node:tls'
import { type GatewayNode, isAdmitted, listeningOptions, type TlsOptions } from '@lockstep/host'
import { followRenewals, listenOn } from '@lockstep/host/internal'
import type { Milliseconds } from '@lockstep/process'
import { Session } from '../../http2/session.ts'
import type { ServerState } from './call.ts'
import { Connection } from './connection.ts'
import { bandwidthPing, isGrpc, serveGrpc } from './grpc.ts'
import { serveHttp } from './http.ts'
import { headOf, Http1Stream } from './http1-stream.ts'

// Importing this module would also load Node's HTTP client, which costs megabytes.
const { createServer: createHttp1 } = process.getBuiltinModule('node:http')

const connectionsMax = 4096
/** The timeout for a new connection's handshake and first bytes. */
const handshakeTimeoutMs: Milliseconds = 10_000
/** The TCP keep-alive delay, so that the watches of a dead host are eventually closed. */
const keepAliveMs: Milliseconds = 30_000

/** As in etcd, an idle connection stays, and the body of a stream may take any time. */
const http1Options = { keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: handshakeTimeoutMs }

const preface = 'PRI '

/** One port that serves gRPC and JSON. The first bytes of a connection determine the HTTP version. */
export class Listener {
  readonly #state: ServerState
  readonly #monitorClient: GatewayNode['show']
  readonly #server: Server
  readonly #http1 = createHttp1(http1Options)
  readonly #sockets = new Set<Socket>()
  readonly #sessions = new Set<Session>()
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
    this.#http1.on('request', (request, response) => {
      const connection = this.#connections.get(request.socket) as Connection
      serveHttp(state, connection, headOf(request), new Http1Stream(request, response))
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
    for (const session of this.#sessions) session.drain()
  }

  /** Destroys all connections. */
  destroy(): void {
    this.#http1.close()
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
      const connection = new Connection(socket, this.#state.connections, this.#monitorClient)
      if (first.toString() === preface) return this.#serveHttp2(socket, connection)
      this.#connections.set(socket, connection)
      this.#http1.emit('connection', socket)
    }
    socket.on('readable', sniff)
  }

  #serveHttp2(socket: Socket, connection: Connection): void {
    const state = this.#state
    const from = socket.remoteAddress
    const session = new Session(socket, {
      onRequest: (head, stream) =>
        (isGrpc(head) ? serveGrpc : serveHttp)(state, connection, head, stream),
      onFailure: (why) => state.warn("closed a client's connection", { from, why }),
      slowPing: bandwidthPing,
    })
    this.#sessions.add(session)
    socket.once('close', () => this.#sessions.delete(session))
  }
}
