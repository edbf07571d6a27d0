/**
 * A streamed body holds a file or a connection from the moment that a handler returns it, whether or not
 * anybody reads it. And an error of a Node stream without a listener crashes the process.
 */
import type { Exchange } from './exchange.ts'
import { ResponseEntity } from './handler-result.ts'
import { isStreamed, type StreamedBody } from './web-answer.ts'

/** The streams that an exchange has seen. Any of them may feed the body of its response. */
const seen = new WeakMap<Exchange, Set<StreamedBody>>()
const sources = new WeakMap<StreamedBody, ReadonlySet<StreamedBody>>()

/** Takes ownership of a returned value, if it is a stream or an entity with one. */
export function adopt(exchange: Exchange, returned: unknown): void {
  const body = returned instanceof ResponseEntity ? returned.body : returned
  if (!isStreamed(body)) return
  const bodies = seen.get(exchange) ?? new Set()
  // The stream throws its error again when it is read.
  if (!bodies.has(body)) body.on?.('error', () => undefined)
  seen.set(exchange, bodies.add(body))
}

/**
 * Closes the streams of an exchange. If the response has a streamed `body`, they close with that instead.
 * Otherwise the request has a response or an error of its own, and their errors do not matter.
 */
export function release(exchange: Exchange, body?: unknown): void {
  const bodies = seen.get(exchange)
  if (bodies === undefined) return
  if (isStreamed(body)) sources.set(body, bodies)
  else for (const one of bodies) end(one).catch(() => undefined)
}

/** Closes a body and the streams that feed it, whether they were read whole, in part or not at all. */
export async function discard(body: StreamedBody): Promise<void> {
  await Promise.all([...new Set([body, ...(sources.get(body) ?? [])])].map(end))
}

async function end(body: StreamedBody): Promise<void> {
  if (body.destroy !== undefined) body.destroy()
  else if (body.cancel === undefined) await body.return?.()
  // A web stream that is being read is cancelled by its reader.
  else if (body.locked !== true) await body.cancel()
}
