import { linkSilenceMs } from '@lockstep/process'
import { HostError } from '../host-error.ts'
import type { LinkLimits } from './link.ts'

/**
 * Returns the limits that a person chose, with the defaults for the others.
 *
 * @throws `HostError` with code `bad-limit`.
 */
export function limitsOf({
  messageBytesMax = 8 << 20,
  queueBytesMax = 32 << 20,
  handshakeMs = 5_000,
  silenceMs = linkSilenceMs,
}: Partial<LinkLimits>): LinkLimits {
  if (!(silenceMs > 0))
    throw new HostError('bad-limit', `silenceMs must be a positive number, and is ${silenceMs}.`)
  return { messageBytesMax, queueBytesMax, handshakeMs, silenceMs }
}
