/** What each store does under `checksServer: true`. `docs/reference/ids.md` summarizes this. */

const tables = [
  'DatabaseSequence',
  'SqlSegmentStore',
  'SqlRedisFloor',
  'SqlWorkerLeases',
  'SqlWorkerRegistry',
]

/** The columns are the server, its settings, the connections, the stores and the result. */
const matrix = `
PostgreSQL | default, synchronous_commit = off | client, pool, ORM pool, PgBouncer | tables, NativeSequence | unique
PostgreSQL | default, synchronous_commit = off | open transaction | tables, NativeSequence | refused
PostgreSQL | fsync = off | client, pool, ORM pool, PgBouncer, open transaction | tables, NativeSequence | refused
PostgreSQL | default, synchronous_commit = off, fsync = off | client, pool, ORM pool | postgresLocks | unique
PostgreSQL | default, synchronous_commit = off, fsync = off | PgBouncer | postgresLocks | refused
MariaDB | default | client, pool, ORM pool | tables | unique
MariaDB | default | open transaction | tables | refused
MariaDB | autocommit = 0 | pool, ORM pool | tables | unique
MariaDB | autocommit = 0 | client, open transaction | tables | refused
MariaDB | innodb_flush_log_at_trx_commit = 0, innodb_flush_log_at_trx_commit = 2, sync_binlog = 0 | client, pool, ORM pool, open transaction | tables | refused
SQLite | default, synchronous = off | client | tables | unique
SQLite | default, synchronous = off | open transaction | tables | refused
SQLite | journal_mode = memory | client, open transaction | tables | refused
Redis | appendfsync always, maxmemory-policy volatile-lru | client, pool | RedisCounter | unique
Redis | appendonly no, appendfsync everysec, maxmemory-policy allkeys-random | client, pool | RedisCounter | refused
Redis | appendfsync always, appendfsync everysec, appendonly no, maxmemory-policy volatile-lru | client, pool | RedisSequence, RedisWorkerLeases, redisLocks, redlockLocks | unique
Redis | maxmemory-policy allkeys-random | client, pool | RedisSequence | unique
Redis | maxmemory-policy allkeys-random | client, pool | RedisWorkerLeases, redisLocks, redlockLocks | refused
etcd | default | client | EtcdWorkerLeases, etcdLocks | unique
ZooKeeper | default | client | ZooKeeperWorkerLeases, zooKeeperLocks | unique`

const rows = matrix
  .trim()
  .split('\n')
  .map((line) => line.split(' | ').map((cell) => cell.split(', ')))

/** The settings that the matrix lists for a server. */
export function settingsOf(server: string): readonly string[] {
  const own = rows.filter(([servers]) => servers?.includes(server))
  return [...new Set(own.flatMap(([, settings = []]) => settings))]
}

/** What the matrix promises under a setting, as sorted lines of `store on connection: result`. */
export function promised(server: string, setting: string): readonly string[] {
  return rows
    .filter(([servers, settings]) => servers?.includes(server) && settings?.includes(setting))
    .flatMap(([, , connections = [], stores = [], [result] = []]) =>
      stores
        .flatMap((store) => (store === 'tables' ? tables : [store]))
        .flatMap((store) =>
          connections.map((connection) => `${store} on ${connection}: ${result}`),
        ),
    )
    .toSorted()
}
