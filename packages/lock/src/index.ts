export type { Lock, AcquireOptions, Holder, LockOptions, Locks } from './core/locks.ts'
export { Election, type ElectionOptions, type Leadership } from './election/election.ts'
export { checkedResource } from './core/claim.ts'
export { LockError, type LockErrorCode, storeFailure } from './core/lock-error.ts'
export type {
  Handover,
  LockAnswer,
  LockClaim,
  LockSession,
  LockStore,
  Quarantine,
} from './core/lock-store.ts'
export { memoryLocks } from './memory/memory-locks.ts'
export type { PostgresLockStoreOptions } from './postgres/postgres-lock-store.ts'
export { createPostgresLocks } from './postgres/tokens.ts'
export type { PostgresConnection } from './postgres/connections.ts'
export { postgresLocks } from './postgres/postgres-locks.ts'
export { type LeaseSettings, leasedKeySessions } from './queue/leased-key-sessions.ts'
export type { LeasedKey, LeasedKeys } from './queue/leased-keys.ts'
export { QueueLockStore } from './queue/queue-lock-store.ts'
export type { OpenQueueSession, QueueEntry, QueueSession } from './queue/queue-session.ts'
export {
  type RaftKey,
  raftLocks,
  type RaftLocksOptions,
  type RaftOutcome,
  type RaftStore,
} from './raft/raft-locks.ts'
export {
  ioRedisClusterConnection,
  ioRedisConnection,
  type IoRedisSubscriber,
  type IoRedisSubscriberOptions,
  nodeRedisClusterConnection,
  nodeRedisConnection,
  type NodeRedisSubscriber,
  type RedisConnection,
} from './deprecated.ts'
export type { RedisLockStoreOptions } from './redis/redis-lock-store.ts'
export { redisLocks } from './redis/redis-locks.ts'
export { redlockLocks } from './redis/redlock/redlock-locks.ts'
export type { RedlockStoreOptions } from './redis/redlock/redlock-store.ts'
export type { ScriptRunnerOptions } from './redis/script-runner.ts'
export { anyDuration, checkLockOptions } from './core/options.ts'
export { mayPass } from './core/rules.ts'
export { createSqlFence, passSqlFence, removeSqlFence } from './sql/sql-fence.ts'
export type { TransactionOwner, TransactionSession } from './sql/transaction.ts'
export { treeQueues, type TreeSettings } from './zookeeper/tree-queues.ts'
export type { TreeSession } from './zookeeper/tree-session.ts'
export { usingAll } from './core/using-all.ts'
export { type ClientOptions, storedLocks, type StoredLocksOptions } from './core/stored-locks.ts'
