/** What the server and the worker of a session agree on about its end. */
import { messageOf } from '@lockstep/process/async'
import { refusal } from '@lockstep/process/internal'
import type { FromSession } from './protocol.ts'
import { refusedBy } from './wording.ts'

/**
 * How long a session may take to end its live cluster. A cluster kills a node that does not end
 * within ten seconds. If the worker ended first, nobody would take note of the dead processes.
 */
export const endWithinMs = 20_000

/** What the page is told before its session dies. */
export function failureOf(error: unknown): FromSession {
  const why = messageOf(error)
  return refusedBy(
    refusal(
      'session-failed',
      'The session failed ({why}). The terminal of the server has the details.',
      { why },
    ),
    0,
  )
}
