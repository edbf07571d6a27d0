import { TxError } from '../core/tx-error.ts'
import type { IncomingRequest, OutgoingResponse } from './headers.ts'
import { headerLengthMax, type PreparedBranch, type Vote, voteHeader } from './wire.ts'

/**
 * The vote of one request. A handler may join several times, and the vote then names the branches of all.
 *
 * While any of them works, the header is not a valid vote. So a response that is sent too early makes the
 * transaction rollback-only, instead of letting half of the request commit.
 */
export class RequestVote {
  readonly #response: OutgoingResponse
  readonly #sign: (vote: Vote) => string
  #branches: readonly PreparedBranch[] = []
  #working = 0
  #hasFailed = false

  constructor(response: OutgoingResponse, sign: (vote: Vote) => string) {
    this.#response = response
    this.#sign = sign
  }

  /** Records that work begins. Either `cast` succeeds afterwards, or `abstain` is called. */
  open(): void {
    this.#response.setHeader(voteHeader, 'pending')
    this.#working++
  }

  /** Adds branches to the vote. Throws if they cannot be reported to the caller. */
  cast(more: readonly PreparedBranch[]): void {
    const branches = [...this.#branches, ...more]
    const vote = this.#sign({ parts: branches, hasFailed: this.#hasFailed })
    if (vote.length > headerLengthMax)
      throw new TxError(
        'invalid-option',
        'the request has prepared more branches than a header can name',
      )
    if (this.#working === 1) this.#response.setHeader(voteHeader, vote)
    this.#branches = branches
    this.#working--
  }

  abstain(): void {
    this.#hasFailed = true
    try {
      this.cast([])
    } catch {
      // The response was sent without a vote, and the caller rolls back.
    }
  }
}

/** A web framework may wrap a request again for each use, but its headers stay one object. */
const votes = new WeakMap<object, RequestVote>()

export function voteOf(
  { headers }: IncomingRequest,
  response: OutgoingResponse,
  sign: (vote: Vote) => string,
): RequestVote {
  const requestVote = votes.get(headers) ?? new RequestVote(response, sign)
  votes.set(headers, requestVote)
  return requestVote
}
