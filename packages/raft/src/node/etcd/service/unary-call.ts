import { invalid } from '../wire/status.ts'
import type { Channel, Handler } from './channel.ts'
import type { Member } from './member.ts'

/** Resolves with the response, or with `undefined` if it has sent the response itself. */
export type Respond = (
  member: Member,
  request: never,
  channel: Channel,
) => Promise<object | undefined>

/** Handles a call with exactly one request, once the client has finished sending. */
export class UnaryCall implements Handler {
  readonly #member: Member
  readonly #channel: Channel
  readonly #respond: Respond
  #request: object | undefined

  constructor(member: Member, channel: Channel, respond: Respond) {
    this.#member = member
    this.#channel = channel
    this.#respond = respond
  }

  receive(request: object): void {
    if (this.#request !== undefined) throw invalid('the call takes one request, and got more')
    this.#request = request
  }

  finished(): void {
    if (this.#request === undefined) throw invalid('the call takes one request, and got none')
    const channel = this.#channel
    this.#respond(this.#member, this.#request as never, channel).then(
      (response) => {
        if (response !== undefined) channel.send(response)
        channel.end()
      },
      (error: unknown) => channel.end(error),
    )
  }
}
