export { DriverError, type DriverErrorCode } from './driver-error.ts'
export { type EtcdClient, etcdDriver, type EtcdOptions } from './etcd/etcd-driver.ts'
export { type GatewayFetch, postingCalls } from './etcd/gateway.ts'
export type { EtcdCall, EtcdDriver, EtcdEntry, EtcdKey, EtcdPut } from './etcd/port.ts'
export { allowKeyRetrievalOnLoopback } from './mysql-login.ts'
export type { IoRedisClient, IoRedisSubscriber, IoRedisSubscriberOptions } from './redis/ioredis.ts'
export type { NodeRedisClient, NodeRedisSubscriber } from './redis/node-redis.ts'
export type { RedisCommands, RedisDriver } from './redis/port.ts'
export { type RedisClient, redisDriver, type RedisOptions } from './redis/redis-driver.ts'
export { type SqlFailure, sqlFailureOf } from './sql/failures.ts'
export {
  type MysqlCallbackPool,
  type MysqlClient,
  type MysqlConnection,
  mysqlDriver,
  type MysqlOptions,
  type MysqlPool,
} from './sql/mysql.ts'
export type { PgliteClient } from './sql/pglite.ts'
export type {
  Row,
  SqlConnection,
  SqlDefaults,
  SqlDialect,
  SqlDriver,
  SqlResult,
  SqlRunner,
  SqlStatements,
  SqlValue,
  TextRow,
} from './sql/port.ts'
export {
  type PostgresClient,
  postgresDriver,
  type PostgresPool,
  type PostgresPoolClient,
  type PostgresResult,
} from './sql/postgres.ts'
export { postgresLiteral } from './sql/postgres-commit.ts'
export { type SqlClient, sqlDriver } from './sql/sql-driver.ts'
export { type SqliteClient, sqliteDriver, type SqliteOptions } from './sql/sqlite.ts'
export type { SqlProduct, SqlServer, SqlVersions } from './sql/versions.ts'
export type {
  NodeZooKeeperClient,
  NodeZooKeeperLink,
  NodeZooKeeperSession,
  NodeZooKeeperTransaction,
} from './zookeeper/client.ts'
export type { ZooKeeperDriver, ZooKeeperSession } from './zookeeper/port.ts'
export { unlessZnodeGone, type ZooKeeperRequest, ZooKeeperRequests } from './zookeeper/requests.ts'
export {
  openZooKeeperSession,
  type ZooKeeperClient,
  zooKeeperDriver,
} from './zookeeper/zookeeper-driver.ts'
