/** What differs between PostgreSQL and MySQL. */
import { type MysqlPool, type PostgresPool, sqlDriver } from '@lockstep/drivers'
import type { SqlConfiguration } from '@lockstep/framework/sql-session'
import { InvalidOptionError } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'
import {
  type DecisionLog,
  mysqlAtResource,
  type MysqlConnection,
  MysqlResource,
  PostgresAtResource,
  type PostgresConnection,
  PostgresLog,
  PostgresResource,
  type Resource,
} from '@lockstep/tx'
import { enableUnlistedOnDemand } from '@lockstep/tx/internal'
import { type Following, mysqlOrmPool, postgresOrmPool } from '@lockstep/tx/orm'
import type { AtSettings, ServiceDatabase } from './options.ts'

/** The name of a service's database among its resources. Decision logs store it. */
export const databaseResource = 'db'

type Postgres = PostgresPool<PostgresConnection>
type Mysql = MysqlPool<MysqlConnection> & { readonly pool: MysqlPool }

/** The tables that AT may change, as SQL names them. */
export interface AtTables {
  readonly listed: readonly string[]
  /** Those of the starter. */
  readonly own: readonly string[]
}

/** The parts that Lockstep builds on one database. */
export interface Dialect {
  xa(): Resource
  at(tables?: AtTables): Resource & Pick<PostgresAtResource, 'resolve'>
  /** Resolves with the reasons for which AT will refuse some changes. */
  enableAt(tables: AtTables): Promise<readonly string[]>
  disableAt(tables: readonly string[]): Promise<void>
  /** The pool whose statements follow the current transaction. */
  ormPool(): SqlConfiguration['dataSource'] & Following
  /** @throws {InvalidOptionError} if the database can hold none. */
  decisionLog(): { create(): Promise<void>; open(name: string): DecisionLog }
}

/** @throws {InvalidOptionError} for SQLite. */
export function dialectOf(database: ServiceDatabase, options: AtSettings = {}): Dialect {
  const { dialect } = sqlDriver(database)
  if (dialect === 'postgres') return postgres(database as Postgres, options)
  if (dialect === 'mysql') return mysql(database as Mysql, options)
  throw new InvalidOptionError('database must be a pool of pg or mysql2/promise, or a PGlite')
}

function postgres(pool: Postgres, options: AtSettings): Dialect {
  return {
    xa: () => new PostgresResource(pool, options),
    at: () => new PostgresAtResource(pool, options),
    enableAt: ({ listed, own }) =>
      PostgresAtResource.enable(pool, [...listed, ...own]).then(() => []),
    disableAt: (tables) => PostgresAtResource.disable(pool, tables),
    ormPool: () => postgresOrmPool(pool, databaseResource),
    decisionLog: () => ({
      create: () => PostgresLog.create(pool),
      open: (name) => new PostgresLog({ pool, name }),
    }),
  }
}

function mysql(pool: Mysql, options: AtSettings): Dialect {
  return {
    xa: () => new MysqlResource(pool, options),
    at({ listed, own } = { listed: [], own: [] }) {
      const resource = mysqlAtResource(pool, options)
      if (listed.length > 0) enableUnlistedOnDemand(resource, [...listed.map(bareName), ...own])
      return resource
    },
    async enableAt({ listed, own }) {
      if (listed.length === 0) return await mysqlAtResource(pool).enable()
      return await mysqlAtResource(pool).enable([...(await existingOf(pool, listed)), ...own])
    },
    disableAt: (tables) => mysqlAtResource(pool).disable(tables.map(bareName)),
    ormPool: () => mysqlOrmPool(pool, databaseResource),
    decisionLog() {
      throw new InvalidOptionError(
        'on MySQL the coordinator needs a log, such as await openFileLog(directory) or a RaftLog',
      )
    },
  }
}

/** A table's name without its database and its quotes. */
function bareName(name: string): string {
  const [bare = name, , quoted] = /([`"])([^`"]+)\1$|[^.]+$/.exec(name) ?? []
  return quoted ?? bare
}

/** 0.3.0 started with a list that named a missing table or a view, so that only causes a warning. */
async function existingOf(pool: Mysql, listed: readonly string[]): Promise<readonly string[]> {
  const sql = `select 1 from information_schema.tables
    where table_schema = database() and table_name = ? and table_type <> 'VIEW'`
  const existing: string[] = []
  for (const name of listed.map(bareName)) {
    if ((await sqlDriver(pool).query(sql, [name])).rows.length > 0) existing.push(name)
    else warn(`AT is not enabled for ${name}, because the database has no such table`)
  }
  return existing
}
