import type { Command } from '../proxy/connection.ts'
import type { Actor } from './actor.ts'
import type { Profile } from './profile.ts'

/** After this long at a held statement, an actor has sent all that it sends in parallel. */
const parkedMs = 40

export function isParked(actor: Actor): boolean {
  return actor.open.length > 0 && !actor.isAhead && actor.idleMs > parkedMs
}

/**
 * Which of a process's active actors sent a command. With one actor, this is exact. With more, it is the one whose code
 * is known to go on that way, a request if requests send it, or else the one that last got a reply. A wrong guess puts a
 * step into the wrong column, but the schedule has still really happened.
 */
export function senderOf(
  command: Command,
  actors: readonly Actor[],
  profile: Profile,
): Actor | undefined {
  const likelihood = (actor: Actor): number =>
    8 * Number(profile.successions.has(actor.successionTo(command))) +
    6 * Number(actor.owesResponse && profile.ofRequests.has(command.statement.shape)) +
    4 * Number(actor.open.length === 0) +
    2 * Number(actor.response === undefined && actor.job?.isSettled !== true) +
    Number(actor.role === 'request' || actor.job !== undefined || actor.last !== undefined)
  return actors.toSorted((a, b) => likelihood(b) - likelihood(a) || b.activeAt - a.activeAt)[0]
}
