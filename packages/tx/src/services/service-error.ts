import { LockstepError } from '@lockstep/process/async'
import { platform } from '@lockstep/process/internal'

/**
 * Why a message between a caller and a service was refused. It had no effect. The statuses are 400 (`malformed`),
 * 401, 403, and 413 beyond 8,000 characters in a header or 65,536 in a body.
 */
export type ServiceErrorCode =
  /** The token is missing, or was not signed for this service with one of its secrets. */
  | 'unauthenticated'
  /** The secret is not valid for the coordinator that the message names. */
  | 'forbidden'
  /** The message is not one that this version knows. */
  | 'malformed'
  /** The message is longer than any valid one. */
  | 'too-large'

const statuses: Readonly<Record<ServiceErrorCode, number>> = {
  malformed: 400,
  unauthenticated: 401,
  forbidden: 403,
  'too-large': 413,
}

/** A refused message. Express, Fastify and Hono respond with its `status` by themselves. */
export class ServiceError extends LockstepError<ServiceErrorCode> {
  override readonly name = 'ServiceError'
  /** The HTTP status of the refusal. */
  readonly status: number

  constructor(code: ServiceErrorCode, text: string) {
    super(code, text, { kind: 'invalid', maybeApplied: false })
    this.status = statuses[code]
  }

  /** The refusal as a `Response`. Hono looks for this method. */
  getResponse(): unknown {
    return new platform.Response(this.message, { status: this.status })
  }
}
