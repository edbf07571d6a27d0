/** What the server and the worker of a session agree on about its end. */
import { Refusal } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import type { FromSession } from './protocol.ts'

/**
 * How long a session may take to end its live cluster. A cluster kills a node that does not end
 * within ten seconds. If the worker ended first, nobody would take note of the dead processes.
 */
export const endWithinMs = 20_000

/** What the page is told before its session dies. */
export function failureOf(error: unknown): FromSession {
  const why = messageOf(error)
  const { code, message } = new Refusal(
    'session-failed',
    `The session failed (${why}). The terminal of the server has the details.`,
  )
  return { type: 'refused', request: 0, code, text: message }
}
