import { sqlDriver } from '@lockstep/drivers'
import { type RunningServer, startServer } from '@lockstep/servers'
import { createPool, type Pool as MysqlPool } from 'mysql2/promise'
import { Pool } from 'pg'
import { afterAll, beforeAll } from 'vitest'

const settings = {
  postgres: { max_prepared_transactions: '100', fsync: 'off', timezone: 'UTC' },
  mariadb: { 'innodb-flush-log-at-trx-commit': '2', 'default-time-zone': '+00:00' },
}

interface Pools {
  readonly postgres: Pool
  readonly mariadb: MysqlPool
}

/** One server for all tests of a `describe`. Returns what makes a database, and a pool for it. */
export function sharedServer<Kind extends keyof Pools>(kind: Kind) {
  let server: RunningServer
  const pools: Pools[Kind][] = []
  const open = (url: string, size: number): Pools[Kind] => {
    const pool = (
      kind === 'postgres'
        ? new Pool({ connectionString: url, max: size }).on('error', () => undefined)
        : createPool({ uri: url, connectionLimit: size })
    ) as Pools[Kind]
    pools.push(pool)
    return pool
  }
  beforeAll(async () => {
    server = await startServer(kind, { settings: settings[kind] })
    open(server.url, 1)
  })
  afterAll(async () => {
    await Promise.all(pools.map((pool) => pool.end()))
    await server.stop()
  })
  return async (name: string, size = 8): Promise<Pools[Kind]> => {
    await sqlDriver(pools[0] as Pool).query(`create database ${name}`)
    return open(server.url.replace(/\/\w+$/, `/${name}`), size)
  }
}
