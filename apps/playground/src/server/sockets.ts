import type { IncomingMessage, Server } from 'node:http'
import { type WebSocket, WebSocketServer } from 'ws'
import { requestBytesMax } from '../session/request-size.ts'
import type { SessionSettings } from '../session/worker-thread.ts'
import { Connection } from './connection.ts'
import type { LiveRuns } from './live/live-runs.ts'
import { isForwarded, type OriginPolicy } from './origin.ts'
import { SessionWorkers } from './session-workers.ts'

const pingEveryMs = 30_000
/** Anybody can open a connection that attaches to nothing. The oldest gives way, so they lock nobody out. */
const idleMax = 256
/** A refusal that repeats is logged once in this time. */
const warnEveryMs = 60_000

export interface SocketsOptions extends SessionSettings {
  readonly sessionsMax: number
  readonly origins: OriginPolicy
  readonly runs: LiveRuns | undefined
}

/** The WebSockets at `/session`. Each gets a session, unless it asks for live runs only, with `?simulations=no`. */
export class Sockets {
  readonly #options: SocketsOptions
  readonly #server = new WebSocketServer({ noServer: true, maxPayload: requestBytesMax })
  readonly #connections = new Map<WebSocket, Connection>()
  readonly #awaitingPong = new WeakSet<WebSocket>()
  readonly #workers: SessionWorkers
  readonly #pings = setInterval(() => this.#ping(), pingEveryMs)
  readonly #warnedAt = new Map<number, number>()

  constructor(http: Server, options: SocketsOptions) {
    const { live, labFile } = options
    this.#options = options
    this.#workers = new SessionWorkers({ live, labFile })
    http.on('upgrade', (request, socket, head) => {
      socket.on('error', () => socket.destroy())
      const refusal = this.#refusalOf(request)
      if (refusal === undefined)
        this.#server.handleUpgrade(request, socket, head, (opened) => this.#open(opened, request))
      else {
        const response = `HTTP/1.1 ${refusal}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`
        socket.end(response, () => socket.destroy())
      }
    })
  }

  /** Whether the server has as many sessions as it takes. */
  get isFull(): boolean {
    const sessions = [...this.#connections.values()].filter(({ hasSession }) => hasSession)
    return sessions.length >= this.#options.sessionsMax
  }

  /** Closes every connection, and resolves when the sessions' threads are gone. */
  async close(): Promise<void> {
    clearInterval(this.#pings)
    for (const socket of this.#server.clients) socket.close(1001, 'The server is ending.')
    this.#server.close()
    const killTimer = setTimeout(() => {
      for (const socket of this.#server.clients) socket.terminate()
    }, 1_000)
    const connections = [...this.#connections.values()].map(({ ended }) => ended)
    await Promise.all([...connections, this.#workers.end()])
    clearTimeout(killTimer)
  }

  #refusalOf(request: IncomingMessage): string | undefined {
    const { origins, sessionsMax } = this.#options
    const { origin, host } = request.headers
    const url = urlOf(request)
    if (url === undefined) return '400 Bad Request'
    if (url.pathname !== '/session') return '404 Not Found'
    if (!origins.allows(origin, host)) {
      const name = JSON.stringify(origin?.slice(0, 200))
      this.#warn(
        403,
        `Refused a page from ${name}. If that host is yours, allow it with --allow-host.`,
      )
      return '403 Forbidden'
    }
    if (!wantsSession(request) || !this.isFull) return undefined
    if (sessionsMax > 0)
      this.#warn(
        503,
        `All ${sessionsMax} sessions are in use. Further visitors simulate in their browsers.`,
      )
    return '503 Service Unavailable'
  }

  #open(socket: WebSocket, request: IncomingMessage): void {
    const idle = [...this.#connections].filter(([, { isIdle }]) => isIdle)
    for (const [oldest] of idle.slice(0, -idleMax)) oldest.terminate()
    const connection = new Connection(socket, {
      worker: wantsSession(request) ? this.#workers.take() : undefined,
      runs: this.#options.runs,
      isForwarded: isForwarded(request),
    })
    socket.on('pong', () => this.#awaitingPong.delete(socket))
    this.#connections.set(socket, connection)
    void connection.ended.then(() => this.#connections.delete(socket))
  }

  /** A silent page loses its connection. Its live run goes on, and the page attaches again when it wakes. */
  #ping(): void {
    for (const socket of this.#server.clients) {
      if (this.#awaitingPong.has(socket)) socket.terminate()
      else socket.ping()
      this.#awaitingPong.add(socket)
    }
  }

  #warn(status: number, text: string): void {
    const now = performance.now()
    if (now - (this.#warnedAt.get(status) ?? -warnEveryMs) < warnEveryMs) return
    this.#warnedAt.set(status, now)
    console.error(text)
  }
}

/** The address of a request, or `undefined` if it is malformed. */
export function urlOf({ url = '' }: IncomingMessage): URL | undefined {
  return URL.canParse(url, 'http://host') ? new URL(url, 'http://host') : undefined
}

function wantsSession(request: IncomingMessage): boolean {
  return urlOf(request)?.searchParams.get('simulations') !== 'no'
}
