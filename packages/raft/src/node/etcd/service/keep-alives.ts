import type { LeaseRequest } from '../wire/requests.ts'
import type { Channel, Handler } from './channel.ts'
import type { Member } from './member.ts'
import { leaseOf } from './operations.ts'
import { keepAlive } from './unary.ts'

/** The limit on concurrent renewals. A client renews all its leases on one stream, and they may share a commit. */
const inFlightMax = 256

/** A stream that renews leases. The responses come in the order of the requests. */
export class KeepAlives implements Handler<LeaseRequest> {
  readonly #member: Member
  readonly #channel: Channel
  #responded: Promise<void> = Promise.resolve()
  #inFlight = 0
  #latestLease: number | undefined

  constructor(member: Member, channel: Channel) {
    this.#member = member
    this.#channel = channel
  }

  get isBusy(): boolean {
    return this.#inFlight >= inFlightMax
  }

  receive(request: LeaseRequest): void {
    this.#inFlight++
    this.#latestLease = leaseOf(request.ID)
    const renewed = keepAlive(this.#member, request, {
      client: this.#channel.client,
      timeoutMs: this.#member.timeoutMs,
    })
    this.#responded = Promise.all([renewed, this.#responded]).then(
      ([response]) => {
        this.#inFlight--
        this.#channel.send(response)
        this.#channel.resume()
      },
      (error: unknown) => this.#channel.end(error),
    )
  }

  finished(): void {
    void this.#responded.then(() => this.#channel.end())
  }

  leases(): Iterable<string> {
    return this.#latestLease === undefined ? [] : [`lease ${this.#latestLease.toString(16)}`]
  }
}
