import type { Milliseconds } from '@lockstep/process'

/** The sender of a request. */
export interface Caller {
  /** The same for all calls of one connection. Clients get equal shares. */
  readonly client: object
  /** How long one request may take. */
  readonly timeoutMs: Milliseconds
}

/** A response with a list that is too long to encode at once. */
export interface LongResponse {
  /** The response without the list. */
  readonly head: object
  /** The name of the list. */
  readonly field: string
  /** The list, in parts that are not empty. May be called more than once. */
  readonly parts: () => Iterable<readonly object[]>
}

/** The response channel of one call, over gRPC or JSON. */
export interface Channel extends Caller {
  /** Backpressure: whether the client has unread responses. No request is delivered meanwhile. */
  readonly isCongested: boolean
  /** Does nothing once the call has ended. */
  send(response: object): void
  /** Sends one response as fast as the client reads it. Resolves when it is sent, or the call has ended. */
  sendInParts(response: LongResponse): Promise<void>
  readonly hasEnded: boolean
  /** The client's deadline, in `performance.now()` time. */
  readonly deadline: Milliseconds
  /** Ends the call of a client that reads too slowly, and drops what it has not read. */
  abort(): void
  /** Ends the call, with an error or in success. */
  end(error?: unknown): void
  /** The handler is not busy any more. */
  resume(): void
}

/** Handles the requests of one call. A method may throw a `StatusError`, which ends the call. */
export interface Handler<Request = never> {
  /** While this is true, no further request arrives. */
  readonly isBusy?: boolean
  receive(request: Request): void
  /** The client sends no more requests. */
  finished?(): void
  /** The client has read all that was sent. */
  drained?(): void
  /** The call has ended. */
  closed?(): void
  /** The leases that the call keeps alive and the keys that it watches, for display. */
  leases?(): Iterable<string>
  watches?(): Iterable<string>
}
