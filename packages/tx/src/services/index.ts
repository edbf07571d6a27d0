/** Transactions that span services, each with its own database. */
export type { OrderBody } from './body.ts'
export { callService } from './call-service.ts'
export type { IncomingRequest, OutgoingResponse } from './headers.ts'
export { type Doubts, type PartInDoubt, partsInDoubt } from './in-doubt.ts'
export {
  type Fetch,
  type RemoteService,
  remoteService,
  type RemoteServiceOptions,
  type ServiceSession,
} from './remote-service.ts'
export type { Secrets } from './secrets.ts'
export {
  ServiceCallError,
  type ServiceCallErrorCode,
  type ServiceReason,
} from './service-call-error.ts'
export { ServiceError, type ServiceErrorCode } from './service-error.ts'
export { type JoinedTransaction, Service, type ServiceOptions } from './service.ts'
export type { TraceContext } from './trace-context.ts'
