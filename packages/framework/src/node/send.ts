import {
  type IncomingMessage,
  type OutgoingHttpHeaders,
  type ServerResponse,
  STATUS_CODES,
} from 'node:http'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import type { WebAnswer } from '@lockstep/framework/mvc'
import { joinedHead } from '../mvc/headers.ts'
import type { Bodies } from './bodies.ts'

/** Statuses whose answers have no body, and no length either. */
const bare: readonly number[] = [204, 304]

/**
 * Writes an answer, and returns a promise only if it has to wait for the parts of a body. That promise
 * rejects before the head is written if the body fails before its first part.
 */
export function send(
  answer: WebAnswer,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  bodies: Bodies,
): Promise<void> | undefined {
  const { status, body = '' } = answer
  bodies.hold(body)
  const headers = headersOf(answer)
  // The reason is given each time, because Node keeps that of a head which it has refused.
  const writeHead = (): ServerResponse =>
    outgoing.writeHead(status, STATUS_CODES[status] ?? 'unknown', headers)
  const isHead = incoming.method === 'HEAD'
  if (bare.includes(status)) return void writeHead().end()
  if (typeof body === 'string' || body instanceof Uint8Array) {
    // A mapping of HEAD states the length of a body that it does not have.
    const stated = isHead && body.length === 0 ? headers['content-length'] : undefined
    headers['content-length'] = stated ?? Buffer.byteLength(body)
    // `delete` is slow even if there is nothing to delete.
    if ('transfer-encoding' in headers) delete headers['transfer-encoding']
    return void writeHead().end(body)
  }
  if (isHead || bodies.hasClientLeft) return void writeHead().end()
  const isEvents = /^text\/event-stream/i.test(headers['content-type'] ?? '')
  return stream(body, isEvents, writeHead, outgoing, bodies)
}

async function stream(
  body: AsyncIterable<string | Uint8Array>,
  isEvents: boolean,
  writeHead: () => ServerResponse,
  outgoing: ServerResponse,
  bodies: Bodies,
): Promise<void> {
  // The iterator of a web stream cannot be ended while it waits for a part.
  const source =
    body instanceof ReadableStream
      ? Readable.fromWeb(body, { objectMode: true })
      : Readable.from(body)
  bodies.hold(source)
  const parts = source.map(checkedPart)
  // The failure of a part is heard before it destroys the connection, so it is not taken for the client's.
  bodies.hold(parts)
  // A body of another length than its header says would become a part of the next response.
  outgoing.strictContentLength = true
  // The first event may be hours away. Any other body, such as a missing file, can still get a status.
  if (isEvents) writeHead().flushHeaders()
  else await begun(parts).then(writeHead)
  await pipeline(parts, outgoing)
}

function headersOf(answer: WebAnswer): OutgoingHttpHeaders {
  const { headers, cookies } = joinedHead(answer)
  if (cookies === undefined) return headers
  return { ...headers, 'set-cookie': cookies.concat(headers['set-cookie'] ?? []) }
}

function checkedPart(part: unknown): unknown {
  if (typeof part === 'string' || part instanceof Uint8Array) return part
  throw new TypeError(
    `a part of a streamed body must be a string or bytes, not of type ${typeof part}`,
  )
}

/** Waits for the first part, or for the end of a body without any. */
function begun(parts: Readable): Promise<void> {
  return new Promise((resolve, reject) => {
    parts.once('readable', resolve).once('close', resolve).on('error', reject)
  })
}
