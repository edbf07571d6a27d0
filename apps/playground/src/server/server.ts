/**
 * The playground's server. It serves the built page as static files, and gives each page a session
 * at the WebSocket `/session`, with a worker thread of its own.
 */
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { createServer, type Server, type ServerResponse } from 'node:http'
import { basename, join } from 'node:path'
import sirv from 'sirv'
import { type WebSocket, WebSocketServer } from 'ws'
import type { CampaignCard } from '../session/campaign-card.ts'
import { removeAbandoned } from '../session/live-directory.ts'
import type { SessionSettings } from '../session/worker-thread.ts'
import { decodeText } from '../texts/decode.ts'
import { SessionWorkers } from './session-workers.ts'
import { connect } from './connection.ts'
import { setSecurityHeaders } from './headers.ts'
import { readIndex } from './index-page.ts'
import { isOriginAllowed } from './origin.ts'

export { isLoopback } from '@lockstep/host/loopback'
export type { CampaignCard } from '../session/campaign-card.ts'
export { isOriginAllowed } from './origin.ts'

/** The folder into which `npm run build:page` writes the page. */
export const builtPage: string = join(import.meta.dirname, '../../dist/page')

const frameBytesMax = 256 * 1024
const pingEveryMs = 30_000
const indexUrl = /^\/(?:index\.html)?(?:\?|$)/
const indexHeaders = { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-cache' }

export interface ServerOptions extends SessionSettings {
  readonly host: string
  /** 0 picks a free port. */
  readonly port: number
  /** The folder of the built page. */
  readonly page: string
  readonly sessionsMax?: number
  /** Lists the campaigns for the home page, which polls every few seconds. */
  readonly campaigns?: () => Promise<readonly CampaignCard[]>
  /** The file of a saved run. It is read for each request, so a reload shows the latest failure. */
  readonly runFile?: string | undefined
}

export interface RunningServer {
  readonly url: string
  readonly port: number
  /** Ends every session, and resolves when their workers and clusters are gone. */
  close(): Promise<void>
}

/** The reason why a server could not start. The message says how to fix it. */
export class ServerError extends Error {
  readonly code: 'port-taken' | 'address-unusable' | 'page-not-built'

  constructor(code: ServerError['code'], message: string) {
    super(message)
    this.code = code
  }
}

/** Starts the server. Throws a `ServerError` if it cannot listen or has no page to serve. */
export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const documents = documentsOf(options)
  const index = readIndex(options.page, [...documents.keys()], options.labFile !== undefined)
  if (index === undefined) {
    throw new ServerError(
      'page-not-built',
      "The page is not built. Run 'npm run build:page --workspace @lockstep/playground' first.",
    )
  }
  const files = sirv(options.page, { etag: true })
  const http = createServer((request, response) => {
    setSecurityHeaders(request.url, response)
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.writeHead(405, { Allow: 'GET, HEAD' }).end()
      return
    }
    if (indexUrl.test(request.url ?? '')) {
      response.writeHead(200, indexHeaders).end(index)
      return
    }
    const read = documents.get(request.url ?? '')
    if (read !== undefined) {
      // Same-origin requests carry no `Origin`, even after DNS rebinding, so check `Host`.
      const { host } = request.headers
      if (isOriginAllowed(`http://${host}`, host, options.host)) sendJson(response, read())
      else response.writeHead(403).end()
      return
    }
    const folder = folderAddress(options.page, request.url ?? '')
    if (folder !== undefined) {
      response.writeHead(301, { Location: folder }).end()
      return
    }
    // `sirv` throws for a range that ends before it begins. The page needs no ranges.
    delete request.headers.range
    files(request, response, () => {
      response.writeHead(404).end('Not found.\n')
    })
  })
  if (options.live) await removeAbandoned()
  const port = await listen(http, options)
  const endSessions = serveSessions(http, options)
  return {
    port,
    url: `http://${options.host.includes(':') ? `[${options.host}]` : options.host}:${port}/`,
    close: async () => {
      await endSessions()
      http.closeAllConnections()
      await new Promise((resolve) => http.close(resolve))
    },
  }
}

/** The JSON endpoints, by path. */
function documentsOf({
  campaigns,
  runFile,
}: ServerOptions): ReadonlyMap<string, () => Promise<string>> {
  const documents = new Map<string, () => Promise<string>>()
  if (campaigns) documents.set('/campaigns', async () => JSON.stringify(await campaigns()))
  if (runFile !== undefined)
    documents.set('/run', async () => decodeText(await readFile(runFile)) ?? '')
  return documents
}

function sendJson(response: ServerResponse, data: Promise<string>): void {
  const headers = { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' }
  data.then(
    (text) => response.writeHead(200, headers).end(text),
    () => response.writeHead(503).end(),
  )
}

/** The relative redirect for a folder requested without a trailing slash, whose links would otherwise break. */
function folderAddress(page: string, url: string): string | undefined {
  if (!URL.canParse(url, 'http://host')) return undefined
  const { pathname, search } = new URL(url, 'http://host')
  if (pathname.endsWith('/') || !existsSync(join(page, pathname, 'index.html'))) return undefined
  return `./${basename(pathname)}/${search}`
}

function serveSessions(http: Server, options: ServerOptions): () => Promise<void> {
  const { host, sessionsMax = 32, live, labFile } = options
  const sockets = new WebSocketServer({ noServer: true, maxPayload: frameBytesMax })
  const sessions = new Set<Promise<void>>()
  const awaitingPong = new Set<WebSocket>()
  const workers = new SessionWorkers({ live, labFile })

  http.on('upgrade', (request, socket, head) => {
    const refuse = (status: string): void => {
      socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`)
    }
    socket.on('error', () => socket.destroy())
    if (!URL.canParse(request.url ?? '', 'http://host')) return refuse('400 Bad Request')
    const { pathname } = new URL(request.url ?? '', 'http://host')
    if (pathname !== '/session') return refuse('404 Not Found')
    if (!isOriginAllowed(request.headers.origin, request.headers.host, host)) {
      return refuse('403 Forbidden')
    }
    if (sessions.size >= sessionsMax) return refuse('503 Service Unavailable')
    sockets.handleUpgrade(request, socket, head, (opened) => {
      opened.on('pong', () => awaitingPong.delete(opened))
      const session = connect(opened, workers.take()).finally(() => sessions.delete(session))
      sessions.add(session)
    })
  })

  const pings = setInterval(() => {
    for (const socket of sockets.clients) {
      if (awaitingPong.has(socket)) {
        socket.terminate()
      } else {
        awaitingPong.add(socket)
        socket.ping()
      }
    }
  }, pingEveryMs)
  sockets.on('close', () => clearInterval(pings))

  return async () => {
    for (const socket of sockets.clients) socket.close(1001, 'The server is ending.')
    sockets.close()
    const killTimer = setTimeout(() => {
      for (const socket of sockets.clients) socket.terminate()
    }, 1_000)
    await Promise.all([...sessions, workers.end()])
    clearTimeout(killTimer)
  }
}

function listen(http: Server, { host, port }: ServerOptions): Promise<number> {
  return new Promise((resolve, reject) => {
    http.once('error', (error: NodeJS.ErrnoException) => reject(listenError(error, host, port)))
    http.listen(port, host, () => {
      const address = http.address()
      resolve(typeof address === 'object' && address !== null ? address.port : port)
    })
  })
}

function listenError(error: NodeJS.ErrnoException, host: string, port: number): ServerError {
  if (error.code === 'EADDRINUSE') {
    return new ServerError(
      'port-taken',
      `Port ${port} is taken. Choose another with --port, or --port 0 for any free one.`,
    )
  }
  return new ServerError(
    'address-unusable',
    `Cannot listen on ${host}, port ${port} (${error.code ?? error.message}). Choose others with --host and --port.`,
  )
}
