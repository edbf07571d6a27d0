/** Names of earlier releases. Their tags say what to use instead. */
import {
  type EtcdCall,
  type IoRedisClient,
  type MysqlClient,
  mysqlDriver,
  type NodeRedisClient,
  type PostgresClient,
  postgresDriver,
  postingCalls,
  type RedisCommands,
  redisDriver,
  sqlFailureOf,
  type SqliteClient,
  sqliteDriver,
  type SqliteOptions,
  type SqlStatements,
  type ZooKeeperDriver,
} from '@lockstep/drivers'
import { markAsProxyOf } from '@lockstep/drivers/internal'
import { type InterruptibleClock, systemClock } from '@lockstep/process'
import {
  type SegmentShape,
  SqlSegmentStore,
  type SqlSegmentStoreOptions,
} from './segment/sql-segment-store.ts'
import {
  DatabaseSequence,
  type DatabaseSequenceOptions,
  type SequenceShape,
} from './sequence/database-sequence.ts'
import type { ClockPosition } from './snowflake/rules.ts'
import type { RaftAnswer } from './worker/raft-worker-leases.ts'

export type {
  /** @deprecated Import it from `@lockstep/drivers`. */
  EtcdCall,
  /** @deprecated Import it from `@lockstep/drivers`. */
  IoRedisClient,
  /** @deprecated Import it from `@lockstep/drivers`. */
  MysqlClient,
  /** @deprecated Import it from `@lockstep/drivers`. */
  NodeRedisClient,
  /** @deprecated Import it from `@lockstep/drivers`. */
  PostgresClient,
  /** @deprecated Import it from `@lockstep/drivers`. */
  RedisCommands,
  /** @deprecated Import it from `@lockstep/drivers`. */
  SqlDialect,
  /** @deprecated Import it from `@lockstep/drivers`. */
  SqliteClient,
  /** @deprecated Import it from `@lockstep/drivers`. */
  SqliteOptions,
  /** @deprecated Import it from `@lockstep/drivers`. */
  SqlResult,
} from '@lockstep/drivers'
export {
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type SegmentFlaw,
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  segmentFlaws,
} from './segment/flaws.ts'
export {
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type LoadHistory,
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type SegmentRules,
} from './segment/rules.ts'
export {
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type SnowflakeFlaw,
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  snowflakeFlaws,
} from './snowflake/flaws.ts'
export {
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type SnowflakeRules,
} from './snowflake/rules.ts'
export {
  /** @deprecated Generators use the sound rules by themselves. */
  type CounterRules,
  /** @deprecated Generators use the sound rules by themselves. */
  soundCounter,
} from './time-counter.ts'
export {
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type LeaseFlaw,
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type LeaseRules,
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  leaseFlaws,
} from './worker/rules.ts'

/** @deprecated Use `InterruptibleClock`. */
export type Clock = InterruptibleClock

/** @deprecated Use `RaftAnswer`. */
export type RaftTold<Value> = RaftAnswer<Value>

/** @deprecated Use `ClockPosition` of `@lockstep/idgen/lab`. */
export type Standing = ClockPosition

/** @deprecated Use `new SqlSegmentStore(options).create(tag, shape)`. */
export async function createSegments(
  options: SqlSegmentStoreOptions,
  tag: string,
  shape: SegmentShape,
): Promise<void> {
  await new SqlSegmentStore(options).create(tag, shape)
}

/** @deprecated Use `new DatabaseSequence(options).create(shape)`. */
export async function createSequence(
  options: DatabaseSequenceOptions,
  shape?: SequenceShape,
): Promise<void> {
  await new DatabaseSequence(options).create(shape)
}

/** @deprecated Use `SqlClient` or `SqlStatements` of `@lockstep/drivers`. */
export interface SqlDatabase extends SqlStatements {}

/** @deprecated Use `string`. */
export type SqlValue = string

/** @deprecated Use `ZooKeeperDriver` of `@lockstep/drivers`. */
export interface ZooKeeperNodes extends ZooKeeperDriver {}

/** @deprecated Pass the URL itself as `etcd`. */
export type EtcdFetch = Parameters<typeof postingCalls>[1]

/** @deprecated Pass the URL itself as `etcd`. */
export function etcdHttp(url: string, fetch: EtcdFetch): EtcdCall {
  return postingCalls(url, fetch)
}

/** @deprecated Pass the client itself as `redis`. */
export function nodeRedis(client: NodeRedisClient): RedisCommands {
  return redisDriver(client, { checksVersion: false })
}

/** @deprecated Pass the client itself as `redis`. */
export function ioRedis(client: IoRedisClient): RedisCommands {
  return redisDriver(client, { checksVersion: false })
}

/** @deprecated Pass the client itself as `database`. */
export function postgresDatabase(client: PostgresClient): SqlDatabase {
  const bare: PostgresClient = { query: (sql, values) => client.query(sql, values) }
  const { direct } = postgresDriver(bare)
  return markAsProxyOf<SqlDatabase>(postgresDriver(client), {
    dialect: 'postgres',
    query: (sql, values) => direct.execute(sql, values),
  })
}

/** @deprecated Pass the client itself as `database`. */
export function mysqlDatabase(client: MysqlClient): SqlDatabase {
  const { direct } = mysqlDriver({ query: (sql, values) => client.query(sql, values) })
  const query: SqlDatabase['query'] = async (sql, values) => {
    for (let left = 1_000; ; left--) {
      try {
        const result = await direct.execute(sql, values)
        return result.rows.length > 0 ? { ...result, changed: 0 } : result
      } catch (error) {
        if (sqlFailureOf(error) !== 'conflict' || left === 1) throw error
      }
    }
  }
  return markAsProxyOf<SqlDatabase>(mysqlDriver(client), { dialect: 'mysql', query })
}

/** @deprecated Pass the client itself as `database`, or `sqliteDriver(client, options)`. */
export function sqliteDatabase(
  client: SqliteClient,
  { waitMaxMs = 5_000, clock = systemClock }: SqliteOptions = {},
): SqlDatabase {
  const { direct } = sqliteDriver(client)
  const query: SqlDatabase['query'] = async (sql, values) => {
    for (const lastTryMs = clock.elapsed() + waitMaxMs; ; await clock.sleep(10)) {
      try {
        return { ...(await direct.execute(sql, values)), changed: 0 }
      } catch (error) {
        if (sqlFailureOf(error) !== 'busy' || clock.elapsed() >= lastTryMs) throw error
      }
    }
  }
  const real = sqliteDriver(client, { waitMaxMs, clock })
  return markAsProxyOf<SqlDatabase>(real, { dialect: 'sqlite', query })
}
