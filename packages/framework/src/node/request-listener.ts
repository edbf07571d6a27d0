import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import {
  type DispatcherServlet,
  ResponseStatusError,
  type WebAnswer,
  type WebRequest,
} from '@lockstep/framework/mvc'

/** The options of a request listener. */
export interface RequestListenerOptions {
  /** The longest body that a client may send. A million bytes by default. */
  readonly bodyBytesMax?: number
  /**
   * Runs the work of each request, for example in a scope: `(work) => requests.run(work)`. The work
   * ends when the answer is complete, before it is sent. The request tells which session it belongs to.
   */
  readonly around?: (work: () => Promise<WebAnswer>, request: WebRequest) => Promise<WebAnswer>
  /** Hears every error of the program. The client only sees status 500. Default: `console.error`. */
  readonly onError?: (error: unknown) => void
}

/**
 * Lets a dispatcher answer the requests of a server.
 *
 * @example
 * createServer(requestListener(context.getBean(DispatcherServlet))).listen(8080)
 */
export function requestListener(
  servlet: Pick<DispatcherServlet, 'service'>,
  {
    bodyBytesMax = 1_000_000,
    around = (work) => work(),
    onError = console.error,
  }: RequestListenerOptions = {},
): RequestListener {
  const answer = async (incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> => {
    try {
      const request = requestOf(incoming, bodyBytesMax)
      await send(await around(() => servlet.service(request), request), incoming, outgoing)
    } catch (error) {
      // A client that has left is not an error of the program. A body that fails destroys the answer too.
      if (outgoing.destroyed && isHangUp(error)) return
      onError(error)
      if (outgoing.headersSent) outgoing.destroy()
      else outgoing.writeHead(500).end()
    }
  }
  return (incoming, outgoing) => void answer(incoming, outgoing)
}

function isHangUp(error: unknown): boolean {
  const code = error instanceof Error && 'code' in error ? error.code : undefined
  return [
    'ECONNRESET',
    'EPIPE',
    'ERR_STREAM_PREMATURE_CLOSE',
    'ERR_STREAM_UNABLE_TO_PIPE',
  ].includes(String(code))
}

function requestOf(incoming: IncomingMessage, bytesMax: number): WebRequest {
  const [path = '', ...question] = (incoming.url ?? '').split('?')
  const query = new Map<string, string[]>()
  for (const [name, value] of new URLSearchParams(question.join('?'))) {
    const values = query.get(name)
    if (values === undefined) query.set(name, [value])
    else values.push(value)
  }
  return {
    method: incoming.method ?? 'GET',
    path,
    query,
    headers: incoming.headers as WebRequest['headers'],
    text: () => textOf(incoming, bytesMax),
  }
}

async function textOf(incoming: IncomingMessage, bytesMax: number): Promise<string> {
  const chunks: Uint8Array[] = []
  let bytes = Number(incoming.headers['content-length'] ?? 0)
  if (bytes <= bytesMax) {
    bytes = 0
    for await (const chunk of incoming.iterator({ destroyOnReturn: false })) {
      chunks.push(chunk as Uint8Array)
      bytes += (chunk as Uint8Array).length
      if (bytes > bytesMax) break
    }
  }
  if (bytes > bytesMax) {
    // The rest of the body is not worth reading, so the connection ends.
    const headers = { connection: 'close' }
    throw new ResponseStatusError(413, `a body has at most ${bytesMax} bytes`, { headers })
  }
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(chunks))
  } catch (cause) {
    throw new ResponseStatusError(400, 'the body is not UTF-8', { cause })
  }
}

/** Statuses whose answers have no body, and no length either. */
const bare: readonly number[] = [204, 304]

async function send(
  { status, headers, body = '' }: WebAnswer,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  if (bare.includes(status)) {
    outgoing.writeHead(status, headers).end()
    return
  }
  if (typeof body === 'string' || body instanceof Uint8Array) {
    outgoing.writeHead(status, { ...headers, 'content-length': Buffer.byteLength(body) })
    outgoing.end(body)
    return
  }
  outgoing.writeHead(status, headers)
  if (incoming.method === 'HEAD') outgoing.end()
  else await pipeline(Readable.from(body), outgoing)
}
