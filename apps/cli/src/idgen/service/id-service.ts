/**
 * Serves ids over HTTP, as Leaf does. `GET /v1/segment/TAG?n=100` and `GET /v1/snowflake/TAG?n=100` return
 * `{"ids":["1","2"]}`. Ids are strings, because numbers in JSON lose digits beyond 2^53.
 */
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { isLoopback, isOriginAllowed } from '@lockstep/playground/server'
import { IdError, type IdErrorCode, type IdGenerator, type LeafSegments } from '@lockstep/idgen'
import { TokenBucket } from '@lockstep/patterns/behavioral/token-bucket'
import type { IdMetrics } from './id-metrics.ts'

/** How many ids one request can ask for. */
const idsPerRequestMax = 10_000
/** How long `/health` waits for an id. */
const healthMs = 2_000
/** The grace period for in-flight requests during shutdown. */
const shutdownGraceMs = 5_000
export interface IdServiceOptions {
  readonly segments: LeafSegments
  /** Shared by all tags, so its ids are unique across them. */
  readonly snowflake: IdGenerator<bigint>
  readonly metrics: IdMetrics
  readonly host: string
  /** 0 takes any free one. The service rejects with `EADDRINUSE` if the port is taken. */
  readonly port: number
  /** The rate limit of each segment tag, and of all Snowflake ids together. */
  readonly idsPerSecond: number
}

/** A running id service. */
export interface IdService {
  readonly url: string
  /** Stops accepting requests, and resolves when those in flight have completed. */
  close(): Promise<void>
}
interface HttpResponse {
  readonly status: number
  readonly body: string
  readonly type?: string
  readonly retryAfterMs?: number
}

/** Serves ids until it is closed. */
export async function serveIds(options: IdServiceOptions): Promise<IdService> {
  const { host, port, metrics } = options
  const handler = new RequestHandler(options)
  const server = createServer((request, response) => {
    void handler.handle(request, disconnectSignal(response)).then((reply) => {
      metrics.countRequest(reply.status)
      // A keep-alive connection would block the shutdown.
      if (!server.listening) response.setHeader('connection', 'close')
      send(response, reply)
    })
  })
  server.listen(port, host)
  await once(server, 'listening')
  const { port: boundPort } = server.address() as AddressInfo
  return {
    url: `http://${host.includes(':') ? `[${host}]` : host}:${boundPort}`,
    close: async () => {
      const closed = new Promise((resolve) => server.close(resolve))
      server.closeIdleConnections()
      const forceClose = setTimeout(() => server.closeAllConnections(), shutdownGraceMs)
      await closed
      clearTimeout(forceClose)
    },
  }
}

/** Aborts when the client disconnects. */
function disconnectSignal(response: ServerResponse): AbortSignal {
  const gone = new AbortController()
  response.once('close', () => gone.abort(new Error('the client went away')))
  return gone.signal
}

function send(response: ServerResponse, { status, body, type, retryAfterMs }: HttpResponse): void {
  response.statusCode = status
  response.setHeader('content-type', type ?? 'application/json')
  response.setHeader('cache-control', 'no-store')
  if (retryAfterMs !== undefined) {
    response.setHeader('retry-after', Math.ceil(retryAfterMs / 1000))
  }
  response.end(body)
}

/**
 * The statuses of generator errors. All others are `503`, because the same request can succeed
 * later.
 */
const statuses: Partial<Readonly<Record<IdErrorCode, number>>> = {
  'invalid-option': 400,
  'no-such-sequence': 404,
  'sequence-exhausted': 410,
}

/** Routes and rate-limits requests. */
class RequestHandler {
  readonly #options: IdServiceOptions
  readonly #buckets = new Map<string, TokenBucket>()

  constructor(options: IdServiceOptions) {
    this.#options = options
  }

  async handle(request: IncomingMessage, signal: AbortSignal): Promise<HttpResponse> {
    const { metrics, host } = this.#options
    const [path = '', query] = (request.url ?? '').split('?')
    if (request.method !== 'GET') return errorResponse(405, 'method', 'only GET is answered')
    if (!isRequestAllowed(request.headers, host)) {
      const text =
        'other web pages get no ids, and a service on loopback must be asked by that name'
      return errorResponse(403, 'origin', text)
    }
    if (path === '/health') return this.#health()
    if (path === '/metrics') {
      return { status: 200, body: await metrics.text(), type: metrics.contentType }
    }
    const [, kind, tag] = /^\/v1\/(segment|snowflake)\/([^/]+)$/.exec(path) ?? []
    if (kind === undefined || tag === undefined) {
      const text = 'there are /v1/segment/TAG, /v1/snowflake/TAG, /health and /metrics'
      return errorResponse(404, 'path', text)
    }
    try {
      const max = Math.min(idsPerRequestMax, this.#options.idsPerSecond)
      const ids = await this.#ids(kind, decoded(tag), countIn(query, max), signal)
      return { status: 200, body: JSON.stringify({ ids: ids.map(String) }) }
    } catch (error) {
      return failure(error)
    }
  }

  /** Generates an id, which is the only proof that clock, lease and high-water mark all work. */
  async #health(): Promise<HttpResponse> {
    const type = 'text/plain'
    try {
      await this.#options.snowflake.next({ signal: AbortSignal.timeout(healthMs) })
      return { status: 200, body: 'up\n', type }
    } catch (error) {
      const why = error instanceof IdError ? error.message : `no id came within ${healthMs} ms`
      return { status: 503, body: `${why}\n`, type }
    }
  }

  async #ids(
    kind: string,
    tag: string,
    count: number,
    signal: AbortSignal,
  ): Promise<readonly bigint[]> {
    const { segments, snowflake, idsPerSecond } = this.#options
    const generator = kind === 'segment' ? segments.tag(tag) : snowflake
    const now = performance.now()
    // Only existing tags get a bucket, so there cannot be too many.
    const bucketKey = kind === 'segment' ? tag : ''
    const bucket = this.#buckets.get(bucketKey) ?? new TokenBucket(idsPerSecond, idsPerSecond, now)
    this.#buckets.set(bucketKey, bucket)
    if (!bucket.take(now, count)) throw new RateLimitError(idsPerSecond)
    return generator.nextBatch(count, { signal })
  }
}

/**
 * Guards against cross-site requests, because any web page can reach a local service.
 *
 * For images and scripts the browser sends no `Origin`, but marks the request in `Sec-Fetch-Site`. After DNS
 * rebinding to 127.0.0.1 a page is same-site, but its name is in `Host`. Non-browser clients send neither of
 * the first two.
 */
function isRequestAllowed(headers: IncomingMessage['headers'], listening: string): boolean {
  const { origin, host = '' } = headers
  if (!isOriginAllowed(origin, host, listening)) return false
  if (origin === undefined && headers['sec-fetch-site'] === 'cross-site') return false
  if (!isLoopback(listening)) return true
  return URL.canParse(`http://${host}`) && isLoopback(new URL(`http://${host}`).hostname)
}

/** A request for more ids than the rate allows. */
class RateLimitError extends Error {
  constructor(idsPerSecond: number) {
    super(`this service gives at most ${idsPerSecond} ids per second: retry in a second`)
  }
}

function failure(error: unknown): HttpResponse {
  if (error instanceof RateLimitError)
    return { ...errorResponse(429, 'rate', error.message), retryAfterMs: 1000 }
  if (!(error instanceof IdError)) return errorResponse(500, 'unexpected', String(error))
  const status = statuses[error.code] ?? 503
  const reply = errorResponse(status, error.code, error.message)
  return status === 503 ? { ...reply, retryAfterMs: error.retryAfterMs ?? 1000 } : reply
}

function errorResponse(status: number, code: string, message: string): HttpResponse {
  return { status, body: JSON.stringify({ code, message }) }
}

function decoded(tag: string): string {
  try {
    return decodeURIComponent(tag)
  } catch {
    throw new IdError('invalid-option', `'${tag}' is not correctly URL-encoded`)
  }
}

/** Reads how many ids a request asks for, from `n`; one by default. */
function countIn(query: string | undefined, max: number): number {
  const text = new URLSearchParams(query ?? '').get('n') ?? '1'
  const count = Number(text)
  if (/^\d+$/.test(text) && count >= 1 && count <= max) return count
  throw new IdError('invalid-option', `n is '${text}': ask for 1 to ${max} ids`)
}
