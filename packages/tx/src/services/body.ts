import { platform } from '@lockstep/process/internal'
import { textBytes } from '@lockstep/process/validation'
import * as v from 'valibot'
import { asciiJson } from '../core/stored-value.ts'
import { ServiceError } from './service-error.ts'
import type { TraceHeaders } from './trace-context.ts'
import { bodyLengthMax } from './wire.ts'

/** The body of a coordinator's phase-two or recovery request (an 'order'), and of its response. */
export interface OrderBody {
  readonly token: string
}

/**
 * One request ends the branches of several transactions, so no header can name its trace. Each decision's trace
 * travels beside the token, where earlier releases ignore it.
 */
interface TracedBody extends OrderBody {
  readonly traces: readonly TraceHeaders[]
}

const tracesSchema = v.array(v.record(v.string(), v.string()))

/** The text of a request. Traces that do not fit are left out, because they must not hold up a decision. */
export function writeBody({ token, traces }: TracedBody): string {
  const plain = `{"token":"${token}"}`
  if (traces.every((headers) => Object.keys(headers).length === 0)) return plain
  const traced = asciiJson({ token, traces })
  return traced.length <= bodyLengthMax ? traced : plain
}

const tooLarge = (): ServiceError =>
  new ServiceError(
    'too-large',
    `a phase-two request or its response may have ${bodyLengthMax} bytes`,
  )

/**
 * Reads a body: parsed JSON, its text, or a stream of its bytes.
 *
 * @throws {ServiceError} `malformed` or `too-large`.
 */
export async function readBody(body: unknown): Promise<TracedBody> {
  const isStream = Symbol.asyncIterator in Object(body)
  const read = isStream ? await textOf(body as AsyncIterable<Uint8Array | string>) : body
  const { token, traces = [] } = Object(
    typeof read === 'string' ? parsed(read) : read,
  ) as Partial<TracedBody>
  if (typeof token === 'string') return { token, traces: v.is(tracesSchema, traces) ? traces : [] }
  throw new ServiceError('malformed', 'the body must be a JSON object with a token')
}

/** Reads ASCII. An oversized stream stays open, or the connection would close before the refusal is sent. */
async function textOf(stream: AsyncIterable<Uint8Array | string>): Promise<string> {
  const chunks = stream[Symbol.asyncIterator]()
  let [text, bytes] = ['', 0]
  for (let next = await chunks.next(); next.done !== true; next = await chunks.next()) {
    bytes += typeof next.value === 'string' ? textBytes(next.value) : next.value.length
    if (bytes > bodyLengthMax) throw tooLarge()
    text += typeof next.value === 'string' ? next.value : asText(next.value)
  }
  return text
}

const decoder = new platform.TextDecoder()

export function asText(bytes: Uint8Array): string {
  return decoder.decode(bytes)
}

function parsed(text: string): unknown {
  if (textBytes(text) > bodyLengthMax) throw tooLarge()
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}
