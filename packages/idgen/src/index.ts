export {
  type InterruptibleClock,
  type Randomness,
  type Signal,
  type SleepOptions,
  systemClock,
  systemRandomness,
} from '@lockstep/process'
export { batchMax, type IdGenerator, type NextOptions, type SyncIdGenerator } from './generator.ts'
export type { HighWaterMark, LayoutHistory } from './high-water-mark.ts'
export { IdError, type IdErrorCode, idErrorCodes, type IdErrorDetails } from './id-error.ts'
export type { IdObserver, WaitReason } from './observer.ts'
export { ulid, uuidv4, uuidv7 } from './shared-generators.ts'
export type { SqlStoreOptions } from './sql/statement.ts'
export { UuidV4, type UuidV4Options } from './uuid/v4.ts'
export type { WorkerLease } from './worker-lease.ts'
export type { ClockBack } from './snowflake/clock-back.ts'
export { type SnowflakeForm, type SnowflakeForms, snowflakeForms } from './snowflake/forms.ts'
export { type LayoutOptions, type SnowflakeFields, SnowflakeLayout } from './snowflake/layout.ts'
export type { OpenSnowflakeOptions, SnowflakeOptions } from './snowflake/options.ts'
export { Snowflake } from './snowflake/snowflake.ts'
export {
  DatabaseSequence,
  type DatabaseSequenceOptions,
  type SequenceShape,
} from './sequence/database-sequence.ts'
export { NativeSequence, type NativeSequenceOptions } from './sequence/native-sequence.ts'
export { isUlid, type UlidFields, ulidBytes, ulidFields, ulidText } from './ulid/text.ts'
export { Ulid, type UlidOptions } from './ulid/ulid.ts'
export {
  isUuid,
  maxUuid,
  nilUuid,
  type UuidFields,
  uuidBytes,
  uuidFields,
  uuidText,
} from './uuid/text.ts'
export { UuidV7, type UuidV7Options } from './uuid/v7.ts'
export { LeafSegments, type LeafSegmentsOptions } from './segment/leaf-segments.ts'
export { SegmentIds, type SegmentIdsOptions, type SegmentSettings } from './segment/segment-ids.ts'
export type { Segment, SegmentStore } from './segment/segment-store.ts'
export {
  type SegmentShape,
  SqlSegmentStore,
  type SqlSegmentStoreOptions,
} from './segment/sql-segment-store.ts'
export { RedisCounter, type RedisCounterOptions } from './redis/redis-counter.ts'
export { type FloorEra, type RedisFloor, SqlRedisFloor } from './redis/redis-floor.ts'
export { RedisSequence, type RedisSequenceOptions } from './redis/redis-sequence.ts'
export {
  EtcdWorkerLeases,
  type EtcdWorkerLeasesOptions,
} from './worker/etcd-worker-leases.ts'
export { LeasedSnowflake, type LeasedSnowflakeOptions } from './worker/leased-snowflake.ts'
export { LeasedWorker, type LeasedWorkerOptions } from './worker/leased-worker.ts'
export { RedisWorkerLeases, type RedisWorkerLeasesOptions } from './worker/redis-worker-leases.ts'
export { SqlWorkerLeases, type SqlWorkerLeasesOptions } from './worker/sql-worker-leases.ts'
export type { LeaseSettings, LentWorker, WorkerLeases } from './worker/worker-leases.ts'
export {
  ZooKeeperWorkerLeases,
  type ZooKeeperWorkerLeasesOptions,
} from './worker/zookeeper-worker-leases.ts'
export {
  ZooKeeperSessionLeases,
  type ZooKeeperSessionLeasesOptions,
} from './worker/zookeeper-session-leases.ts'
export {
  type RegisteredWorkerOptions,
  type RememberedWorker,
  registeredWorker,
  type WorkerMemory,
  type WorkerRegistry,
} from './worker/registered-worker.ts'
export { SqlWorkerRegistry, type SqlWorkerRegistryOptions } from './worker/sql-worker-registry.ts'
export {
  type RaftCompare,
  type RaftKeyValues,
  type RaftPut,
  type RaftAnswer,
  RaftWorkerLeases,
  type RaftWorkerLeasesOptions,
} from './worker/raft-worker-leases.ts'
export {
  type Clock,
  type CounterRules,
  createSegments,
  createSequence,
  type EtcdCall,
  type EtcdFetch,
  etcdHttp,
  ioRedis,
  type IoRedisClient,
  type LeaseFlaw,
  leaseFlaws,
  type LeaseRules,
  type LoadHistory,
  type MysqlClient,
  mysqlDatabase,
  nodeRedis,
  type NodeRedisClient,
  type PostgresClient,
  postgresDatabase,
  type RaftTold,
  type RedisCommands,
  type SegmentFlaw,
  segmentFlaws,
  type SegmentRules,
  type SnowflakeFlaw,
  snowflakeFlaws,
  type SnowflakeRules,
  soundCounter,
  type SqlDatabase,
  type SqlDialect,
  type SqliteClient,
  sqliteDatabase,
  type SqliteOptions,
  type SqlResult,
  type SqlValue,
  type Standing,
  type ZooKeeperNodes,
} from './deprecated.ts'
