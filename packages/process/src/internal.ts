/** What only Lockstep's own packages use. These names may change in any release. */
export { warn } from './async/observer.ts'
export {
  type AmbientTransaction,
  type AsyncVariable,
  asyncLocalStorage,
  followTransactions,
  leavingGlobalTransaction,
  leavingTransactions,
  transactionVariables,
} from './async/transaction-variables.ts'
export { refusal } from './refusal.ts'
export { snapshotList } from './replication/snapshot-list.ts'
