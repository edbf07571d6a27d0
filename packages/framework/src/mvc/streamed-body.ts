/**
 * Closes the streams that handlers return. A stream holds a file or a connection even if nobody reads it, and
 * an error of a Node stream without a listener crashes the process.
 */
import type { Exchange } from './exchange.ts'
import { ResponseEntity } from './handler-result.ts'
import { isStreamed, type StreamedBody } from './web-answer.ts'

/** The streams that an exchange has adopted. Any of them may feed the body of its response. */
const adopted = new WeakMap<Exchange, Set<StreamedBody>>()
const sources = new WeakMap<StreamedBody, ReadonlySet<StreamedBody>>()

/** Takes ownership of a returned value, if it is a stream or an entity with one. */
export function adopt(exchange: Exchange, returned: unknown): void {
  const body = returned instanceof ResponseEntity ? returned.body : returned
  if (!isStreamed(body)) return
  const bodies = adopted.get(exchange) ?? new Set()
  // The stream throws its error again when it is read.
  if (!bodies.has(body)) body.on?.('error', () => undefined)
  adopted.set(exchange, bodies.add(body))
}

/**
 * Closes the streams of an exchange. If the response has a streamed `body`, they close with that instead.
 * Otherwise the request has a response or an error of its own, and their errors do not matter.
 */
export function release(exchange: Exchange, body?: unknown): void {
  const bodies = adopted.get(exchange)
  if (bodies === undefined) return
  if (isStreamed(body)) sources.set(body, bodies)
  else for (const one of bodies) close(one).catch(() => undefined)
}

/** Closes a body and the streams that feed it, whether they were read whole, in part or not at all. */
export async function discard(body: StreamedBody): Promise<void> {
  await Promise.all([...new Set([body, ...(sources.get(body) ?? [])])].map(close))
}

async function close(body: StreamedBody): Promise<void> {
  if (body.destroy !== undefined) body.destroy()
  else if (body.cancel === undefined) await body.return?.()
  // A web stream that is being read is cancelled by its reader.
  else if (body.locked !== true) await body.cancel()
}
