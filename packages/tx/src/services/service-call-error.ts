import { type ErrorDetails, LockstepError } from '@lockstep/process/async'

/** Why `callService` has no result. */
export type ServiceCallErrorCode =
  /** The status is not 2xx, and the call's work was rolled back. The transaction may go on. */
  | 'call-failed'
  /** The response has no vote, like that of a proxy or a wrong path. The transaction is rollback-only. */
  | 'no-vote'
  /** The body of a 2xx broke off, is too large, or is not JSON. The call's work ends with the transaction. */
  | 'unreadable-response'

/** The error that a service's work threw. In a chain of services, it is that of the last one. */
export interface ServiceReason {
  /** The error's `name`, with up to 64 characters. */
  readonly name: string
  /** The error's `code` if that is a string, with up to 64 characters. */
  readonly code?: string
  /** The error's message, with up to 280 characters. */
  readonly message: string
}

type Details = ErrorDetails &
  Pick<ServiceCallError, 'service' | 'status' | 'transaction' | 'reason' | 'body'> & {
    readonly isRetryable?: boolean | undefined
  }

/** A service answered a call, but not with a result. */
export class ServiceCallError extends LockstepError<ServiceCallErrorCode> {
  override readonly name = 'ServiceCallError'
  /** The name of the service that was called. */
  readonly service: string
  /** The HTTP status of the response. */
  readonly status: number
  /** The id of the transaction. */
  readonly transaction: string
  /** If the service has signed no reason, this has the name `HttpError`, and describes the response. */
  readonly reason: ServiceReason
  /** The beginning of the response's body, as text. */
  readonly body: string
  /** What `isRetryableConflict` said of the error in the service. @internal */
  readonly isRetryable?: boolean

  constructor(code: ServiceCallErrorCode, text: string, details: Details) {
    super(code, text, details)
    this.service = details.service
    this.status = details.status
    this.transaction = details.transaction
    this.reason = details.reason
    this.body = details.body
    this.isRetryable = details.isRetryable === true
  }
}
