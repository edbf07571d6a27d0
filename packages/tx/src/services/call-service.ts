import { type ErrorDetails, messageOf } from '@lockstep/process/async'
import { clipped, exactJsonOf, parseExactJson, platform } from '@lockstep/process/internal'
import { kindOf } from '../core/failure-kind.ts'
import { TxError } from '../core/tx-error.ts'
import { type Exchange, exchanges, type Reply, type ServiceSession } from './remote-service.ts'
import { ServiceCallError, type ServiceCallErrorCode } from './service-call-error.ts'
import { kindWithVote } from './status-kind.ts'

const resultBytesMax = 4 * 2 ** 20
/** How much of a body an error keeps, and how much of that its message repeats. */
const keptBytesMax = 65_536
const quotedLengthMax = 200

/** The beginning of a body. `error` says why that is not all of it. */
interface Body {
  readonly text: string
  readonly error?: unknown
}

/**
 * POSTs `body` as JSON in the session's transaction, and resolves with the response's JSON, of up to 4 MiB. An
 * empty response gives `undefined`. A bigint is sent as a decimal string, and an integer that a `number`
 * would round arrives as one.
 *
 * @throws {ServiceCallError} if the status is not 2xx, with the error of the service's work in `reason`.
 * @throws {TxError} if the service does not answer, or the transaction has ended.
 * @example
 * await callService(await shop.on('stock'), '/sell', { article: 7, count: 2 })
 */
export async function callService(
  session: ServiceSession,
  path: string,
  body?: unknown,
): Promise<unknown> {
  const json = body === undefined ? undefined : exactJsonOf(body)
  // Fastify refuses an empty body of the type JSON.
  const content = json !== undefined && { 'content-type': 'application/json' }
  const init = {
    method: 'POST',
    headers: { accept: 'application/json', ...content },
    body: json ?? null,
  }
  const reply = (await session.fetch(path, init).catch(rethrowWithResponse)) as Reply
  const { status } = reply
  // A test's own session has no exchange.
  const exchange = exchanges.get(reply) ?? { service: '', transaction: '', status }
  if (!reply.ok) {
    const { text } = await bodyOf(reply, keptBytesMax)
    const kind = exchange.explanation?.kind ?? kindWithVote(status)
    throw callError('call-failed', { ...exchange, body: text }, { kind })
  }
  const { text, error } = await bodyOf(reply, resultBytesMax)
  try {
    if (error !== undefined) throw error
    return text.trim() === '' ? undefined : parseExactJson(text)
  } catch (cause) {
    const kind = kindOf(cause) ?? (error === undefined ? 'invalid' : 'unavailable')
    const kept = { ...exchange, body: text.slice(0, keptBytesMax) }
    throw callError('unreadable-response', kept, { kind, cause, maybeApplied: true })
  }
}

/** The session rejects a response without a vote, and has read its body. */
function rethrowWithResponse(cause: unknown): never {
  const exchange = cause instanceof TxError ? exchanges.get(cause) : undefined
  if (exchange === undefined) throw cause
  const { status, explanation } = exchange
  const kind = explanation?.kind ?? (cause as TxError).kind
  throw callError('no-vote', exchange, { kind, cause, maybeApplied: status < 300 })
}

function callError(
  code: ServiceCallErrorCode,
  { service, transaction, status, explanation, body = '' }: Exchange,
  details: ErrorDetails,
): ServiceCallError {
  const { cause } = details
  const described = cause === undefined ? clipped(body, quotedLengthMax) : messageOf(cause)
  const reason = explanation?.reason ?? { name: 'HttpError', message: described || 'no body' }
  const text = `'${service}' answered ${status} in ${transaction}: ${reason.name}: ${reason.message}`
  const fields = {
    service,
    status,
    transaction,
    reason,
    body,
    isRetryable: explanation?.isRetryable,
  }
  return new ServiceCallError(code, text, { ...details, ...fields })
}

/** Never rejects. What follows the limit is dropped, which frees the connection. */
async function bodyOf({ body }: Reply, bytesMax: number): Promise<Body> {
  const decoder = new platform.TextDecoder()
  let [text, bytesLeft] = ['', bytesMax]
  try {
    for await (const chunk of body ?? []) {
      text += decoder.decode(chunk.subarray(0, bytesLeft), { stream: true })
      bytesLeft -= chunk.length
      if (bytesLeft < 0) throw new TxError('overloaded', `the body has over ${bytesMax} bytes`)
    }
    return { text: text + decoder.decode(new Uint8Array()) }
  } catch (error) {
    return { text, error }
  }
}
