/** What differs between PostgreSQL and MySQL. */
import { type MysqlPool, type PostgresPool, sqlDriver } from '@lockstep/drivers'
import type { SqlConfiguration } from '@lockstep/framework/sql-session'
import { InvalidOptionError } from '@lockstep/process/async'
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
import { type Following, mysqlOrmPool, postgresOrmPool } from '@lockstep/tx/orm'
import type { ServiceDatabase } from './options.ts'

/** The name of a service's database among its resources. Decision logs store it. */
export const databaseResource = 'db'

type Postgres = PostgresPool<PostgresConnection>
type Mysql = MysqlPool<MysqlConnection> & { readonly pool: MysqlPool }

/** The parts that Lockstep builds on one database. */
export interface Dialect {
  xa(): Resource
  at(): Resource
  /** Resolves with the reasons for which AT will refuse some changes. */
  enableAt(tables: readonly string[]): Promise<readonly string[]>
  /** The pool whose statements follow the current transaction. */
  ormPool(): SqlConfiguration['dataSource'] & Following
  /** @throws {InvalidOptionError} if the database can hold none. */
  decisionLog(): { create(): Promise<void>; open(name: string): DecisionLog }
}

/** @throws {InvalidOptionError} for SQLite. */
export function dialectOf(database: ServiceDatabase): Dialect {
  const { dialect } = sqlDriver(database)
  if (dialect === 'postgres') return postgres(database as Postgres)
  if (dialect === 'mysql') return mysql(database as Mysql)
  throw new InvalidOptionError('database must be a pool of pg or mysql2/promise, or a PGlite')
}

function postgres(pool: Postgres): Dialect {
  return {
    xa: () => new PostgresResource(pool),
    at: () => new PostgresAtResource(pool),
    enableAt: (tables) => PostgresAtResource.enable(pool, tables).then(() => []),
    ormPool: () => postgresOrmPool(pool, databaseResource),
    decisionLog: () => ({
      create: () => PostgresLog.create(pool),
      open: (name) => new PostgresLog({ pool, name }),
    }),
  }
}

function mysql(pool: Mysql): Dialect {
  return {
    xa: () => new MysqlResource(pool),
    at: () => mysqlAtResource(pool),
    enableAt: () => mysqlAtResource(pool).enable(),
    ormPool: () => mysqlOrmPool(pool, databaseResource),
    decisionLog() {
      throw new InvalidOptionError(
        'on MySQL the coordinator needs a log, such as await openFileLog(directory) or a RaftLog',
      )
    },
  }
}
