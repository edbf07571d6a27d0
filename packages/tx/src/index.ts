export type { AutocommitResource } from './at/autocommit/autocommit-resource.ts'
export type { AtOptions } from './at/lock-wait.ts'
export { mariadbAtResource } from './at/mariadb/mariadb-at-resource.ts'
export { PostgresAtResource } from './at/postgres/postgres-at-resource.ts'
export { sqliteAtResource } from './at/sqlite/sqlite-at-resource.ts'
export { Coordinator } from './core/coordinator.ts'
export type {
  Committed,
  CoordinatorOptions,
  CoordinatorStatus,
  RecoveryReport,
  RunOptions,
} from './core/coordinator-options.ts'
export type {
  DecidedBranch,
  Decision,
  DecisionLog,
  LeaseState,
  Remembered,
} from './core/decision-log.ts'
export type { GlobalTransaction } from './core/global-transaction.ts'
export type { LeaseOptions } from './log/lease.ts'
export type { LogRecord, LogSnapshot } from './log/log-record.ts'
export { MysqlDatabase } from './sql/mysql/mysql-database.ts'
export { type MysqlPool, MysqlResource } from './xa/mysql-resource.ts'
export type { MysqlConnection, MysqlSession } from './sql/mysql/mysql-session.ts'
export { idempotentConsumer } from './outbox/idempotent-consumer.ts'
export {
  Outbox,
  type OutgoingMessage,
  type Publish,
  type RelayOptions,
  type Send,
} from './outbox/outbox.ts'
export type { TxObserver } from './core/observer.ts'
export { type PgliteClient, PglitePool } from './sql/postgres/pglite-pool.ts'
export { PostgresDatabase } from './sql/postgres/postgres-database.ts'
export { PostgresLog, type PostgresLogOptions } from './log/postgres-log.ts'
export type {
  PostgresConnection,
  PostgresPool,
  PostgresResult,
} from './sql/postgres/postgres-pool.ts'
export { PostgresResource, type PostgresSession } from './xa/postgres-resource.ts'
export { RaftLog, type RaftLogOptions, type RaftStore } from './log/raft-log.ts'
export { RecordedDecisions, type RecordStore } from './log/recorded-decisions.ts'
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
export {
  type PartOptions,
  Saga,
  type SagaCall,
  type SagaStep,
} from './saga/definition.ts'
export type { SagaObserver } from './saga/observer.ts'
export type { PlannedStep, StepCall } from './saga/planned-step.ts'
export type { SagaRecord, SagaStore, UnfinishedSaga } from './saga/saga-log.ts'
export { type SagaAction, type SagaActions, SagaResource } from './saga/saga-resource.ts'
export { type Finished, type SagaOptions, Sagas, type SagasOptions } from './saga/sagas.ts'
export { Barrier } from './saga/barrier.ts'
export { LastResource } from './xa/last-resource.ts'
export type { SqlDatabase, SqlDialect, Statement } from './sql/sql-database.ts'
export { type SqliteClient, SqliteDatabase, type SqliteSession } from './sql/sqlite-database.ts'
export type { AnyAction, TccAction, TccActions, TccCalls } from './tcc/action.ts'
export type { Fence, FenceChange, Fences, TriedCall } from './tcc/fence.ts'
export { TccParticipant, type Try } from './tcc/participant.ts'
export { SqlFences } from './tcc/sql-fences.ts'
export { TccResource } from './tcc/tcc-resource.ts'
export type { Span, Tracer } from './core/tracing.ts'
export { TxError, type TxErrorCode } from './core/tx-error.ts'
