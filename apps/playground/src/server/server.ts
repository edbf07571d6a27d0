/**
 * The playground's server. It serves the built page as static files. At the WebSocket `/session` it gives each page a
 * session, with a worker thread of its own, and lets pages attach to its live runs.
 */
import { readFile } from 'node:fs/promises'
import { createServer, type Server } from 'node:http'
import { join } from 'node:path'
import { isLoopback } from '@lockstep/host/loopback'
import type { Milliseconds } from '@lockstep/process'
import { removeAbandoned } from '../live/directory.ts'
import type { CampaignCard } from '../session/campaign-card.ts'
import type { SessionSettings } from '../session/worker-thread.ts'
import { decodeText } from '../texts/decode.ts'
import { readIndex } from './index-page.ts'
import { LiveRuns } from './live/live-runs.ts'
import { isForwarded, networkOrigins, OriginPolicy, originOf } from './origin.ts'
import { type Document, routes } from './routes.ts'
import { Sockets } from './sockets.ts'

export { isLoopback } from '@lockstep/host/loopback'
export type { CampaignCard } from '../session/campaign-card.ts'
export { isOriginAllowed } from './origin.ts'

/** The folder into which `npm run build:page` writes the page. */
export const builtPage: string = join(import.meta.dirname, '../../dist/page')

/** Shorter secrets can be guessed at the rate that a connection allows. */
const secretLengthMin = 16

export interface ServerOptions extends SessionSettings {
  readonly host: string
  /** 0 picks a free port. */
  readonly port: number
  /** The folder of the built page. */
  readonly page: string
  /** How many pages simulate on the server; 32 by default. Further pages simulate in their browsers. */
  readonly sessionsMax?: number
  /**
   * With `live`: only a visitor who shows this, as `#secret=…` in the page's address, may start live runs. It has 16
   * to 200 characters. Without one, every visitor may.
   */
  readonly secret?: string | undefined
  /** Further host names whose pages are accepted, such as that of a proxy in front. */
  readonly allowedHosts?: readonly string[]
  /** How many live runs may exist at once; 4 by default. */
  readonly liveRunsMax?: number
  /** How long a live run outlives its last page; ten minutes by default. */
  readonly lingerMs?: Milliseconds
  /** Lists the campaigns for the home page, which polls every few seconds. */
  readonly campaigns?: () => Promise<readonly CampaignCard[]>
  /** The file of a saved run. It is read for each request, so a reload shows the latest failure. */
  readonly runFile?: string | undefined
}

export interface RunningServer {
  readonly url: string
  readonly port: number
  /** The addresses under which other machines may reach the server. On loopback there are none. */
  readonly networkUrls?: readonly string[]
  /** Ends every session and live run, and resolves when their workers and clusters are gone. */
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
  const { host, page, live, labFile, secret, allowedHosts = [], sessionsMax = 32 } = options
  const { liveRunsMax: runsMax = 4, lingerMs = 600_000 } = options
  checkSecret(options)
  const documents = documentsOf(options, () => runs)
  const index = readIndex(page, [...documents.keys()], labFile !== undefined)
  if (index === undefined) {
    throw new ServerError(
      'page-not-built',
      "The page is not built. Run 'npm run build:page --workspace @lockstep/playground' first.",
    )
  }
  if (live) await removeAbandoned()
  const http = createServer()
  const port = await listen(http, options)
  const reachable = networkOrigins(host, port)
  const runs: LiveRuns | undefined = live
    ? new LiveRuns({
        labFile,
        secret,
        runsMax,
        lingerMs,
        origins: reachable,
        proxies: allowedHosts,
      })
    : undefined
  const origins = new OriginPolicy(host, allowedHosts)
  const sockets = new Sockets(http, { live, labFile, sessionsMax, origins, runs })
  http.on('request', routes({ page, index, documents, origins, isFull: () => sockets.isFull }))
  return {
    port,
    url: `${originOf(host, port)}/`,
    networkUrls: reachable.map((origin) => `${origin}/`),
    close: async () => {
      await Promise.all([runs?.close(), sockets.close()])
      http.closeAllConnections()
      await new Promise((resolve) => http.close(resolve))
    },
  }
}

function checkSecret({ live, secret, host, allowedHosts = [] }: ServerOptions): void {
  if (secret !== undefined && !new RegExp(`^[!-~]{${secretLengthMin},200}$`).test(secret))
    throw new RangeError(`secret must have ${secretLengthMin} to 200 visible ASCII characters`)
  if (live && secret === undefined && (!isLoopback(host) || allowedHosts.length > 0))
    process.emitWarning('Everybody who reaches this server can start processes. Give it a secret.')
}

/** The JSON endpoints, by path. */
function documentsOf(
  { campaigns, runFile, live }: ServerOptions,
  runsOf: () => LiveRuns | undefined,
): ReadonlyMap<string, Document> {
  const documents = new Map<string, Document>()
  if (campaigns) documents.set('/campaigns', async () => JSON.stringify(await campaigns()))
  if (runFile !== undefined)
    documents.set('/run', async () => decodeText(await readFile(runFile)) ?? '')
  if (live) {
    documents.set('/live', async (request) => {
      // `Authorization` may belong to a proxy in front.
      const key = String(request.headers['lockstep-secret'])
      const runs = runsOf()
      return JSON.stringify(runs?.isOwner(key, isForwarded(request)) === true ? runs.cards : [])
    })
  }
  return documents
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
