import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import {
  type DispatcherServlet,
  ResponseStatusError,
  type WebAnswer,
  type WebRequest,
} from '@lockstep/framework/mvc'
import { checkOptions, guarded, option } from '@lockstep/process/async'
import { Bodies, isHangUp } from './bodies.ts'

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
  options: RequestListenerOptions = {},
): RequestListener {
  checkOptions(options, {
    bodyBytesMax: option.count({ min: 0, max: Number.POSITIVE_INFINITY }),
    around: option.callback,
    onError: option.callback,
  })
  const { bodyBytesMax = 1_000_000, around = (work) => work() } = options
  const onError = guarded('onError', options.onError ?? console.error)
  const answer = async (incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> => {
    const bodies = new Bodies(incoming, outgoing, onError)
    try {
      const request = requestOf(incoming, bodyBytesMax)
      const work = async (): Promise<WebAnswer> => {
        const served = await servlet.service(request)
        bodies.hold(served.body)
        return served
      }
      await send(await around(work, request), incoming, outgoing, bodies)
    } catch (error) {
      // A client that has left is not an error of the program. A body that fails destroys the answer too.
      if (bodies.hasClientLeft && isHangUp(error)) return
      bodies.report(error)
      if (outgoing.headersSent) outgoing.destroy()
      else outgoing.writeHead(500).end()
    } finally {
      bodies.end()
    }
  }
  return (incoming, outgoing) => void answer(incoming, outgoing)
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
  bodies: Bodies,
): Promise<void> {
  bodies.hold(body)
  if (bare.includes(status)) {
    outgoing.writeHead(status, headers).end()
    return
  }
  if (typeof body === 'string' || body instanceof Uint8Array) {
    outgoing.writeHead(status, { ...headers, 'content-length': Buffer.byteLength(body) })
    outgoing.end(body)
    return
  }
  if (incoming.method === 'HEAD' || bodies.hasClientLeft) {
    outgoing.writeHead(status, headers).end()
    return
  }
  // The iterator of a web stream cannot be ended while it waits for a part.
  const parts =
    body instanceof ReadableStream
      ? Readable.fromWeb(body, { objectMode: true })
      : Readable.from(body)
  bodies.hold(parts)
  // A body that fails before its first part, such as a missing file, can still get status 500.
  await begun(parts)
  outgoing.writeHead(status, headers)
  await pipeline(parts, outgoing)
}

/** Waits for the first part, or for the end of a body without any. */
function begun(parts: Readable): Promise<void> {
  return new Promise((resolve, reject) => {
    parts.once('readable', resolve).once('close', resolve).on('error', reject)
  })
}
