import type { ErrorKind } from '@lockstep/process/async'

/** The kind of a response without a vote. It comes from a proxy, or from a handler that did not join. */
export function kindWithoutVote(status: number): ErrorKind {
  if (status === 408 || status === 504) return 'timeout'
  if (status === 429) return 'exhausted'
  return status >= 500 ? 'unavailable' : 'invalid'
}

/** The kind of a failed response with a vote, if its reason has none. By default the service has refused. */
export function kindWithVote(status: number): ErrorKind {
  if (status === 404) return 'not-found'
  return [409, 412, 500].includes(status) ? 'conflict' : kindWithoutVote(status)
}
