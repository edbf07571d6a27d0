export type { Isolation } from './isolation.ts'
export { transactional, transactionAspect } from './transactional.ts'
export { TransactionError, type TransactionErrorCode } from './transaction-error.ts'
export {
  type Propagation,
  type TransactionAttributes,
  type TransactionManager,
  Transactions,
} from './transactions.ts'
