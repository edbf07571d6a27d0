import { TxError } from '../core/tx-error.ts'
import type { IncomingRequest, OutgoingResponse } from './headers.ts'
import { headerLengthMax, type Part, type Vote, voteHeader } from './wire.ts'

/**
 * The vote of one request. A handler may join several times, and the vote then names the parts of all.
 *
 * While any of them works, the header is no valid vote. So a response that leaves too early dooms the
 * transaction, instead of letting a half of the request commit.
 */
export class RequestBallot {
  readonly #response: OutgoingResponse
  readonly #sign: (vote: Vote) => string
  #parts: readonly Part[] = []
  #working = 0
  #hasFailed = false

  constructor(response: OutgoingResponse, sign: (vote: Vote) => string) {
    this.#response = response
    this.#sign = sign
  }

  /** Notes that work begins. Either `cast` succeeds afterwards, or `abstain` is called. */
  open(): void {
    this.#response.setHeader(voteHeader, 'pending')
    this.#working++
  }

  /** Throws if the caller cannot hear of these parts. */
  cast(more: readonly Part[]): void {
    const parts = [...this.#parts, ...more]
    const vote = this.#sign({ parts, hasFailed: this.#hasFailed })
    if (vote.length > headerLengthMax)
      throw new TxError(
        'invalid-option',
        'the request has prepared more parts than a header can name',
      )
    if (this.#working === 1) this.#response.setHeader(voteHeader, vote)
    this.#parts = parts
    this.#working--
  }

  abstain(): void {
    this.#hasFailed = true
    try {
      this.cast([])
    } catch {
      // The response has left without a vote, and the caller rolls back.
    }
  }
}

/** A web framework may wrap a request anew for each use, but its headers stay one object. */
const ballots = new WeakMap<object, RequestBallot>()

export function ballotOf(
  { headers }: IncomingRequest,
  response: OutgoingResponse,
  sign: (vote: Vote) => string,
): RequestBallot {
  const ballot = ballots.get(headers) ?? new RequestBallot(response, sign)
  ballots.set(headers, ballot)
  return ballot
}
