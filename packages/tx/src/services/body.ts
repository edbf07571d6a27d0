import { platform } from '@lockstep/process/internal'
import { textBytes } from '@lockstep/process/validation'
import { ServiceError } from './service-error.ts'
import { bodyLengthMax } from './wire.ts'

/** The body of a coordinator's phase-two or recovery request (an 'order'), and of its response. */
export interface OrderBody {
  readonly token: string
}

const tooLarge = (): ServiceError =>
  new ServiceError(
    'too-large',
    `a phase-two request or its response may have ${bodyLengthMax} bytes`,
  )

/**
 * Finds the token in a body: parsed JSON, its text, or a stream of its bytes.
 *
 * @throws {ServiceError} `malformed` or `too-large`.
 */
export async function tokenIn(body: unknown): Promise<string> {
  const isStream = Symbol.asyncIterator in Object(body)
  const read = isStream ? await textOf(body as AsyncIterable<Uint8Array | string>) : body
  const { token } = Object(typeof read === 'string' ? parsed(read) : read) as Partial<OrderBody>
  if (typeof token === 'string') return token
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
