import { isUtf8 } from 'node:buffer'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { ResponseStatusError, type WebRequest } from '@lockstep/framework/mvc'
import { decoderOf } from '../mvc/charset.ts'
import { exchangeKey, type ServedRequest } from '../mvc/dispatcher-servlet.ts'
import { normalPath } from '../mvc/normal-path.ts'

/** A proxy sends the whole URL (RFC 9112, section 3.2.2). */
const origin = /^https?:\/\/[^/?]*/i

const signalKey = Symbol('signal')

interface SignalSource {
  readonly [signalKey]: () => AbortSignal
}

/** All requests share one getter, so they have one shape. It is their own property, which a copy keeps. */
const lazySignal: PropertyDescriptor = {
  configurable: true,
  enumerable: true,
  get(this: SignalSource) {
    return this[signalKey]()
  },
}

/** The `query` property for invalid UTF-8. Only a handler that reads it fails. */
const unreadableQuery: PropertyDescriptor = {
  enumerable: true,
  get() {
    throw new ResponseStatusError(400, 'the query is not UTF-8')
  },
}

/** Adapts a `node:http` request. Its body is read once and cached. */
export function requestOf(
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  bytesMax: number,
): ServedRequest {
  const url = incoming.url ?? ''
  const target = url.startsWith('/') ? url : url.replace(origin, '')
  const queryStart = target.indexOf('?')
  const rawPath = (queryStart === -1 ? target : target.slice(0, queryStart)) || '/'
  const query = queryStart === -1 ? '' : target.slice(queryStart + 1)
  let reading: Promise<Uint8Array> | undefined
  let signal: AbortSignal | undefined
  const bytes = (): Promise<Uint8Array> => (reading ??= bytesOf(incoming, bytesMax))
  const signalOf = (): AbortSignal => (signal ??= disconnectSignalOf(incoming, outgoing))
  const request: Omit<ServedRequest, 'signal'> & SignalSource = {
    method: incoming.method ?? 'GET',
    path: normalPath(rawPath),
    rawPath,
    query: queryStart === -1 ? new Map() : queryOf(query),
    headers: incoming.headers as WebRequest['headers'],
    remoteAddress: incoming.socket.remoteAddress,
    bytes,
    text: () => bytes().then((body) => decoderOf(incoming.headers['content-type']).decode(body)),
    [exchangeKey]: undefined,
    [signalKey]: signalOf,
  }
  if (!isUtf8Query(query)) Object.defineProperty(request, 'query', unreadableQuery)
  return Object.defineProperty(request, 'signal', lazySignal)
}

/** The platform's parser silently replaces invalid bytes, such as those of GBK. */
function isUtf8Query(query: string): boolean {
  const escapes = query.match(/(?:%[89a-f][\da-f])+/gi) ?? []
  return escapes.every((run) => isUtf8(Buffer.from(run.replaceAll('%', ''), 'hex')))
}

function queryOf(text: string): WebRequest['query'] {
  const query = new Map<string, string[]>()
  for (const [name, value] of new URLSearchParams(text)) {
    const values = query.get(name)
    if (values === undefined) query.set(name, [value])
    else values.push(value)
  }
  return query
}

/** Aborted when the client disconnects before the whole response is sent. */
function disconnectSignalOf({ socket }: IncomingMessage, outgoing: ServerResponse): AbortSignal {
  const disconnected = new AbortController()
  const onClose = (): void => disconnected.abort()
  if (outgoing.writableFinished) return disconnected.signal
  if (socket.destroyed) onClose()
  // A queued pipelined response gets no 'close' event of its own.
  else socket.once('close', onClose)
  outgoing.once('finish', () => socket.off('close', onClose))
  return disconnected.signal
}

async function bytesOf(incoming: IncomingMessage, bytesMax: number): Promise<Uint8Array> {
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
  if (bytes <= bytesMax) return Buffer.concat(chunks)
  // The rest of the body is not worth reading, so the connection ends.
  const headers = { connection: 'close' }
  throw new ResponseStatusError(413, `a body has at most ${bytesMax} bytes`, { headers })
}
