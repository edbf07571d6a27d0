export type { LocalCacheScope } from './base-executor.ts'
export { type Cache, perpetualCache, type SharedCache } from './cache/cache.ts'
export {
  blockingCache,
  type CacheStatistics,
  loggingCache,
  scheduledCache,
  serializedCache,
} from './cache/decorators.ts'
export { fifoCache, lruCache, weakCache } from './cache/eviction.ts'
export { memoryCache, type MemoryCacheOptions } from './cache/memory-cache.ts'
export { redisCache, type RedisCacheOptions } from './cache/redis-cache.ts'
export type { DataSource, Row, SqlConnection, SqlResult, SqlValue } from './data-source.ts'
export type { WaitOptions } from './key-locks.ts'
export type {
  MappedStatement,
  SelectStatement,
  SqlParameter,
  UpdateStatement,
} from './mapped-statement.ts'
export { Namespace, type NamespaceOptions, type SelectOptions } from './namespace.ts'
export type { RowBounds } from './query.ts'
export {
  type SqlConfiguration,
  type SqlSession,
  SqlSessionFactory,
} from './sql-session.ts'
export { SqlSessionError, type SqlSessionErrorCode } from './sql-session-error.ts'
export { SqlSessionTemplate } from './sql-session-template.ts'
export type { SessionOptions } from './transaction.ts'
export {
  type MysqlPool,
  mysqlSource,
  type PgliteDatabase,
  pgliteSource,
  type PostgresPool,
  postgresSource,
  type SqliteDatabase,
  sqliteSource,
} from './deprecated.ts'
