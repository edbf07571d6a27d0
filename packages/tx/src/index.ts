export type { AutocommitResource } from './at/autocommit/autocommit-resource.ts'
export type { AtOptions, GlobalLockOptions } from './local/lock-wait.ts'
export { mysqlAtResource } from './at/mysql/mysql-at-resource.ts'
export { PostgresAtResource } from './at/postgres/postgres-at-resource.ts'
export { sqliteAtResource } from './at/sqlite/sqlite-at-resource.ts'
export type {
  Committed,
  CoordinatorOptions,
  CoordinatorStatus,
  RecoveryReport,
  RunOptions,
} from './core/coordinator-options.ts'
export { Coordinator } from './core/coordinator.ts'
export type {
  DecidedBranch,
  Decision,
  DecisionLog,
  LeaseState,
  Remembered,
} from './core/decision-log.ts'
export { carryFencingToken, fencingTokenOf } from './core/fencing-tokens.ts'
export type { GlobalTransaction } from './core/global-transaction.ts'
export type { TxObserver } from './core/observer.ts'
export type { Recovered } from './core/recovery.ts'
export type {
  Branch,
  BranchEnd,
  BranchKey,
  BranchOptions,
  InModes,
  Mode,
  Resource,
  ResourceKind,
  Resources,
  SessionOf,
} from './core/resource.ts'
export type { Span, Tracer } from './core/tracing.ts'
export { TxError, type TxErrorCode } from './core/tx-error.ts'
export {
  mariadbAtResource,
  MysqlDatabase,
  type MysqlPool,
  type PgliteClient,
  PglitePool,
  PostgresDatabase,
  type PostgresPool,
  type SqliteClient,
  SqliteDatabase,
} from './deprecated.ts'
export type { LeaseOptions } from './log/lease.ts'
export type { LogRecord, LogSnapshot } from './log/log-record.ts'
export { PostgresLog, type PostgresLogOptions } from './log/postgres-log.ts'
export { RaftLog, type RaftLogOptions, type RaftStore } from './log/raft-log.ts'
export { RecordedDecisions, type RecordStore } from './log/recorded-decisions.ts'
export { idempotentConsumer } from './outbox/idempotent-consumer.ts'
export type { OutgoingMessage, Publish, Send } from './outbox/message.ts'
export { type DeadLetter, Outbox } from './outbox/outbox.ts'
export type { RelayOptions } from './outbox/relay.ts'
export { Barrier, type BarrierOptions } from './saga/barrier.ts'
export {
  type PartOptions,
  Saga,
  type SagaCall,
  type SagaStep,
  type SignalStep,
  type SleepStep,
} from './saga/definition.ts'
export type { SagaObserver } from './saga/observer.ts'
export type { PlannedStep, StepCall, Waits } from './saga/planned-step.ts'
export type { SagaRecord, SagaStore, UnfinishedSaga } from './saga/saga-log.ts'
export { type SagaAction, type SagaActions, SagaResource } from './saga/saga-resource.ts'
export { type Finished, type SagaOptions, Sagas, type SagasOptions } from './saga/sagas.ts'
export { type Database, type SessionIn, transactionsOf } from './local/transactions-of.ts'
export type { MysqlConnection, MysqlSession, MysqlSource } from './local/mysql/mysql-session.ts'
export type {
  PostgresConnection,
  PostgresResult,
  PostgresSession,
  PostgresSource,
} from './local/postgres/postgres-client.ts'
export type { LocalUse, SqlDatabase, SqlDialect, Statement } from './local/port.ts'
export type { SqliteSession } from './local/sqlite/sqlite-transactions.ts'
export type { AnyAction, TccAction, TccActions, TccCalls } from './tcc/action.ts'
export type { Fence, FenceChange, Fences, TriedCall } from './tcc/fence.ts'
export { TccParticipant, type Try } from './tcc/participant.ts'
export { type CleanupOptions, SqlFences } from './tcc/sql-fences.ts'
export { TccResource } from './tcc/tcc-resource.ts'
export { LastResource } from './xa/last-resource.ts'
export { MysqlResource } from './xa/mysql-resource.ts'
export { PostgresResource } from './xa/postgres-resource.ts'
