import {
  type IncomingMessage,
  type OutgoingHttpHeaders,
  type ServerResponse,
  STATUS_CODES,
} from 'node:http'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import type { WebAnswer } from '@lockstep/framework/mvc'
import { mergeHeads } from '../mvc/headers.ts'
import type { StreamedBodies } from './streamed-bodies.ts'

/** Statuses whose responses have no body, and no length either. */
const bodilessStatuses: readonly number[] = [204, 304]

/**
 * Writes a response, and returns a promise only if it has to wait for the chunks of a body. That promise
 * rejects before the head is written if the body fails before its first chunk.
 */
export function send(
  response: WebAnswer,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  bodies: StreamedBodies,
): Promise<void> | undefined {
  const { status, body = '' } = response
  bodies.hold(body)
  const headers = headersOf(response)
  // Always pass the reason phrase, because Node keeps the one of a head that it has rejected.
  const writeHead = (): ServerResponse =>
    outgoing.writeHead(status, STATUS_CODES[status] ?? 'unknown', headers)
  const isHead = incoming.method === 'HEAD'
  if (bodilessStatuses.includes(status)) return void writeHead().end()
  if (typeof body === 'string' || body instanceof Uint8Array) {
    // A HEAD handler may declare a content length without a body.
    const stated = isHead && body.length === 0 ? headers['content-length'] : undefined
    headers['content-length'] = stated ?? Buffer.byteLength(body)
    // `delete` is slow even if there is nothing to delete.
    if ('transfer-encoding' in headers) delete headers['transfer-encoding']
    return void writeHead().end(body)
  }
  if (isHead || bodies.isClientDisconnected) return void writeHead().end()
  const isEvents = /^text\/event-stream/i.test(headers['content-type'] ?? '')
  return stream(body, isEvents, writeHead, outgoing, bodies)
}

async function stream(
  body: AsyncIterable<string | Uint8Array>,
  isEvents: boolean,
  writeHead: () => ServerResponse,
  outgoing: ServerResponse,
  bodies: StreamedBodies,
): Promise<void> {
  // The iterator of a web stream cannot be closed while it waits for a chunk.
  const source =
    body instanceof ReadableStream
      ? Readable.fromWeb(body, { objectMode: true })
      : Readable.from(body)
  bodies.hold(source)
  const chunks = source.map(checkedChunk)
  // Observe a chunk's error before it destroys the connection, so that it is not mistaken for a disconnect.
  bodies.hold(chunks)
  // A body that does not match its `content-length` would corrupt the next response.
  outgoing.strictContentLength = true
  // The first event may be hours away. Any other body, such as a missing file, can still get a status.
  if (isEvents) writeHead().flushHeaders()
  else await firstChunk(chunks).then(writeHead)
  await pipeline(chunks, outgoing)
}

function headersOf(response: WebAnswer): OutgoingHttpHeaders {
  const { headers, cookies } = mergeHeads(response)
  if (cookies === undefined) return headers
  return { ...headers, 'set-cookie': cookies.concat(headers['set-cookie'] ?? []) }
}

function checkedChunk(chunk: unknown): unknown {
  if (typeof chunk === 'string' || chunk instanceof Uint8Array) return chunk
  throw new TypeError(
    `a chunk of a streamed body must be a string or bytes, not of type ${typeof chunk}`,
  )
}

/** Waits for the first chunk, or for the end of an empty body. */
function firstChunk(chunks: Readable): Promise<void> {
  return new Promise((resolve, reject) => {
    chunks.once('readable', resolve).once('close', resolve).on('error', reject)
  })
}
