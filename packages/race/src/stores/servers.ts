import type { Settings } from '../file/settings.ts'
import type { StartContext } from './context.ts'
import { MysqlStore } from './mysql/mysql-store.ts'
import { readSchema } from './mysql/schema.ts'
import { Broker } from './rabbitmq/broker.ts'
import { RedisStore } from './redis/redis-store.ts'
import { missingRedis } from './redis/throwaway.ts'
import type { Stores } from './stores.ts'

/** The servers of a search. There is no Redis if none is given or installed. */
export interface Servers {
  readonly mysql: MysqlStore
  readonly redis: RedisStore | undefined
  readonly rabbitmq: Broker | undefined
}

/** Starts or claims the servers, and loads the schema and the initial keys. What fails fast comes first. `failure` gets a later refusal. */
export async function openServers(
  settings: Settings,
  context: StartContext,
  failure: AbortController,
): Promise<Servers> {
  const schema = await readSchema(settings.schema, settings.directory)
  const redis = await RedisStore.open(settings.redis, context)
  const namesRedis = /\{\{\s*redis\./.test([settings.start, ...Object.values(settings.env)].join())
  if (redis === undefined && (namesRedis || settings.keys.length > 0)) throw missingRedis()
  await redis?.load(settings.keys)
  const mysql = await MysqlStore.open(settings.mysql, schema, context)
  const given = settings.rabbitmq
  const rabbitmq =
    given === false ? undefined : await Broker.open(given, context, (error) => failure.abort(error))
  return { redis, mysql, rabbitmq }
}

/** `check` throws if the service has done something that makes the data meaningless. */
export function storesOf({ mysql, redis, rabbitmq }: Servers, check: () => void): Stores {
  return {
    versions: {
      mysql: mysql.version,
      ...(redis && { redis: redis.version }),
      ...(rabbitmq && { rabbitmq: rabbitmq.version }),
    },
    async snapshot() {
      const parts = await Promise.all([mysql.snapshot(), redis?.snapshot(), rabbitmq?.snapshot()])
      return {
        async restore(keep) {
          check()
          // A cache comes last, or a poller could fill it again from the old rows.
          for (const part of parts) await part?.restore(keep)
        },
      }
    },
    async contents(skip) {
      check()
      const [tables, keys = [], messages = []] = await Promise.all([
        mysql.contents(skip),
        redis?.contents(skip),
        rabbitmq?.contents(skip),
      ])
      return { ...tables, keys: new Map([...keys, ...messages]) }
    },
    async holds(invariant, after) {
      check()
      return mysql.holds(invariant, after)
    },
    count: (query) => mysql.count(query),
    footprint: mysql.footprint,
    findMissedWrites: () => mysql.findMissedWrites(),
    hasSetupIds: () => mysql.counters.hasSetupIds,
    withSameIds: (keep, setUp) => mysql.counters.withSameIds(keep, setUp),
    threads: () => mysql.threads(),
    blockedClients: async () => redis?.blockedClients() ?? 0,
    expiring: async (ttlMsMax) => redis?.expiring(ttlMsMax) ?? [],
    expire: async (keys) => redis?.expire(keys),
    persist: async (keys) => redis?.persist(keys),
  }
}
