/** One configuration for a service: its database, its transactions, its locks and its ids. */
export { type ActionAttributes, actionResult, twoPhaseAction } from './actions.ts'
export { currentTransactionId } from './current-transaction.ts'
export { distributedService } from './distributed-service.ts'
export { type IdempotencyAttributes, idempotent } from './idempotency.ts'
export { Messages } from './messages.ts'
export { type LockAttributes, locked } from './method-locks.ts'
export { disableAt, resolveDirtyWrite } from './operating.ts'
export type {
  CoordinatorSettings,
  DistributedServiceOptions,
  ServiceDatabase,
  TableOptions,
} from './options.ts'
export { RemoteServices } from './remote-services.ts'
export { createTables } from './tables.ts'
