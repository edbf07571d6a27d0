/** The decisions of Redlock, https://redis.io/docs/latest/develop/clients/patterns/distributed-locks. */

import { assert, type Milliseconds } from '@lockstep/process'
import { majority } from '@lockstep/process/replication'
import { proposalAgeMsMax } from '../scripts.ts'

/** The token of a lock, and whether a majority of the masters will only give higher ones. */
export interface AgreedToken {
  readonly token: number
  readonly isKnown: boolean
}

/**
 * Chooses the token of a lock from the tokens that the masters gave for it. There must be a majority of
 * them.
 *
 * A master gives only tokens above its last one. The lowest tokens of a majority include one from a
 * master that knows the last lock. So the highest of these is above the last lock's token. It is safe
 * to use once a majority of the masters gave this token or a higher one.
 *
 * If all masters gave a token, the middle one is both. Clocks of masters may differ as they like:
 *
 *     tokens 107, 250, 251, 252, 999 of five masters
 *     the lowest three end with 251, and three masters gave 251 or more
 */
export function agreedToken(tokens: readonly number[], masters: number): AgreedToken {
  const quorum = majority(masters)
  assert(tokens.length >= quorum, 'a token is chosen from the votes of a majority')
  const rising = tokens.toSorted((a, b) => a - b)
  const token = rising[quorum - 1] ?? Number.NaN
  return { token, isKnown: tokens.filter((one) => one >= token).length >= quorum }
}

/**
 * The token that a client proposes to all masters: a time in the middle of what they accept.
 *
 * Masters whose clocks are near that of the client then give the same token. So the first majority
 * agrees, and nobody waits for the others. Safety does not depend on the proposal.
 */
export function proposedToken(wallMs: Milliseconds): number {
  return (Math.floor(wallMs) - proposalAgeMsMax / 2) * 1000
}
