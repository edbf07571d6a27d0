/** Tells a caller why the work of its request failed, whatever the web framework makes of the error. */
import { type ErrorKind, isRetryableConflict, messageOf } from '@lockstep/process/async'
import { clippedToFit } from '@lockstep/process/internal'
import { kindOf } from '../core/failure-kind.ts'
import type { OutgoingResponse } from './headers.ts'
import { ServiceCallError, type ServiceReason } from './service-call-error.ts'
import type { Key } from './token.ts'
import { reasonHeader } from './wire.ts'

/** The message in the header `Lockstep-Reason`. */
export interface Explanation {
  readonly reason: ServiceReason
  readonly kind?: ErrorKind | undefined
  readonly isRetryable?: boolean | undefined
}

/** A character can take 8 in a token. So a token has under 3,500, and fits nginx's default buffer of 4 KiB. */
const nameLengthMax = 64
const messageLengthMax = 280

/** Sets the reason as a header, signed for the request that carried `token`. Never throws. */
export function explain(response: OutgoingResponse, key: Key, token: string, error: unknown): void {
  try {
    const explanation: Explanation = {
      reason: reasonOf(error),
      kind: kindOf(error),
      ...(isRetryableConflict(error) && { isRetryable: true }),
    }
    response.setHeader(reasonHeader, key.sign({ explains: token }, explanation))
  } catch {
    // The response was sent already.
  }
}

/** The failure of a call further down keeps its reason. */
function reasonOf(error: unknown): ServiceReason {
  const thrown = error instanceof ServiceCallError ? error.reason : error
  const { name, code, message } = Object(thrown) as Readonly<Record<string, unknown>>
  return {
    name: typeof name === 'string' ? clippedToFit(name, nameLengthMax) : 'Error',
    ...(typeof code === 'string' && { code: clippedToFit(code, nameLengthMax) }),
    message: clippedToFit(
      typeof message === 'string' && message !== '' ? message : messageOf(thrown),
      messageLengthMax,
    ),
  }
}
