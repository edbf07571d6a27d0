/** Shutdown definitions shared by the server and its worker threads. */
import { messageOf } from '@lockstep/process/async'
import { refusal } from '@lockstep/process/internal'
import { errorResponse, type Refused } from './localized-message.ts'

/**
 * The timeout for ending a worker thread. That of a live run stops its cluster, which kills nodes after ten seconds. If the worker
 * exited first, nothing would reap them.
 */
export const shutdownTimeoutMs = 20_000

/** The last message of a crashing session. */
export function failureOf(error: unknown): Refused {
  const why = messageOf(error)
  return errorResponse(
    refusal(
      'session-failed',
      'The session failed ({why}). The terminal of the server has the details.',
      { why },
    ),
    0,
  )
}
