import { linkSilenceMs } from '@lockstep/process'
import { option, type OptionRules } from '@lockstep/process/async'
import type { LinkLimits } from './link.ts'

/** Validation rules for the limits that nodes and clients share. */
export const limitRules: OptionRules<LinkLimits> = {
  messageBytesMax: option.number({ min: 0 }),
  queueBytesMax: option.number({ min: 0 }),
  handshakeMs: option.number({ min: 0 }),
  silenceMs: option.duration({ max: Number.POSITIVE_INFINITY }),
}

/** Fills in the default limits. */
export function limitsOf({
  messageBytesMax = 8 << 20,
  queueBytesMax = 32 << 20,
  handshakeMs = 5_000,
  silenceMs = linkSilenceMs,
}: Partial<LinkLimits>): LinkLimits {
  return { messageBytesMax, queueBytesMax, handshakeMs, silenceMs }
}
