import type { SqlDialect, SqlResult } from '@lockstep/drivers'
import type { DurableSql } from '@lockstep/drivers/internal'
import { option } from '@lockstep/process/async'
import { retryOnConflict } from '../contention.ts'
import { IdError } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'
import { sqlFailure } from '../sql/failure.ts'
import { identifier } from '../sql/identifier.ts'
import { checkedName } from '../sql/name.ts'
import {
  crashSafe,
  hasChanged,
  mysqlNameType,
  runStatement,
  type SqlStoreOptions,
  sqlStoreRules,
  storeDatabase,
} from '../sql/statement.ts'

/** A counter's era (its generation number), and the highest id that earlier eras may have issued. */
export interface FloorEra {
  readonly era: number
  readonly bound: bigint
}

/**
 * A durable high-water mark for the ids that a Redis counter may have issued.
 *
 * Redis can lose acknowledged writes on restart or failover. This store must not lose any.
 */
export interface RedisFloor {
  /** Begins a new era (generation) of a counter, which fences off earlier eras from raising the bound. */
  begin(name: string): Promise<FloorEra>
  /**
   * Raises the bound to at least this value. Resolves with true once that is durable.
   *
   * Resolves with false if another era has begun. Then no one may use the ids above the old bound.
   */
  raise(name: string, era: number, bound: bigint): Promise<boolean>
}

const defaultTable = 'lockstep_redis_floors'

interface Statements {
  readonly createTable: string
  /** Parameters: name. */
  readonly create: string
  /** Parameters: name. Returns era and bound as text. */
  readonly select: string
  /** Parameters: name, era, bound. Begins the next era if the row still has both values. */
  readonly begin: string
  /** Parameters: the new bound, name, era, the new bound again. */
  readonly raise: string
}

function createTable(table: string, text: string): string {
  return `create table if not exists ${table} (
    name ${text} not null primary key, era bigint not null, bound bigint not null)`
}

const statements: Readonly<Record<SqlDialect, (table: string) => Statements>> = {
  postgres: (table) => ({
    createTable: createTable(table, 'varchar(128)'),
    create: `insert into ${table} (name, era, bound) values ($1, 0, 0) on conflict (name) do nothing`,
    select: `select era::text as era, bound::text as bound from ${table} where name = $1`,
    begin: `update ${table} set era = era + 1
      where name = $1 and era = $2::bigint and bound = $3::bigint returning 1 as changed`,
    raise: `update ${table} set bound = $1::bigint
      where name = $2 and era = $3::bigint and bound < $4::bigint returning 1 as changed`,
  }),
  sqlite: (table) => ({
    createTable: createTable(table, 'text'),
    create: `insert into ${table} (name, era, bound) values (?, 0, 0) on conflict (name) do nothing`,
    select: `select cast(era as text) as era, cast(bound as text) as bound from ${table} where name = ?`,
    begin: `update ${table} set era = era + 1
      where name = ? and era = cast(? as integer) and bound = cast(? as integer) returning 1 as changed`,
    raise: `update ${table} set bound = cast(? as integer)
      where name = ? and era = cast(? as integer) and bound < cast(? as integer) returning 1 as changed`,
  }),
  mysql: (table) => ({
    createTable: `${createTable(table, mysqlNameType)} ${crashSafe}`,
    create: `insert ignore into ${table} (name, era, bound) values (?, 0, 0)`,
    select: `select cast(era as char) as era, cast(bound as char) as bound from ${table} where name = ?`,
    begin: `update ${table} set era = era + 1
      where name = ? and era = cast(? as signed) and bound = cast(? as signed)`,
    raise: `update ${table} set bound = cast(? as signed)
      where name = ? and era = cast(? as signed) and bound < cast(? as signed)`,
  }),
}

/** Keeps the floors in a table with one row for each name. */
export class SqlRedisFloor implements RedisFloor {
  readonly #database: DurableSql
  readonly #statements: Statements

  constructor(
    options: SqlStoreOptions & {
      /** Default: `lockstep_redis_floors`. */
      readonly table?: string
    },
  ) {
    checkIdOptions(options, { ...sqlStoreRules, table: option.text })
    const { table = defaultTable } = options
    this.#database = storeDatabase(options, table)
    this.#statements = statements[this.#database.dialect](identifier(table))
  }

  /** Creates the table if it does not exist. */
  async create(): Promise<void> {
    await this.#database.create(this.#statements.createTable).catch(fail)
  }

  async begin(name: string): Promise<FloorEra> {
    checkedName('a counter', name)
    return retryOnConflict(`the floor of '${name}'`, async () => {
      const seen = await this.#readRow(name)
      if (seen === undefined) {
        await this.#query(this.#statements.create, [name])
        return undefined
      }
      const { era, bound } = seen
      const values = [name, String(era), String(bound)]
      const isBegun = hasChanged(await this.#query(this.#statements.begin, values))
      return isBegun ? { era: era + 1, bound } : undefined
    })
  }

  async raise(name: string, era: number, bound: bigint): Promise<boolean> {
    checkedName('a counter', name)
    const values = [String(bound), name, String(era), String(bound)]
    if (hasChanged(await this.#query(this.#statements.raise, values))) return true
    const seen = await this.#readRow(name)
    return seen !== undefined && seen.era === era && seen.bound >= bound
  }

  async #readRow(name: string): Promise<FloorEra | undefined> {
    const { rows } = await this.#query(this.#statements.select, [name])
    const [row] = rows
    return row && { era: Number(row['era']), bound: BigInt(String(row['bound'])) }
  }

  #query(sql: string, values: readonly string[] = []): Promise<SqlResult> {
    return runStatement(this.#database, sql, values).catch(fail)
  }
}

function fail(error: unknown): never {
  const failure = sqlFailure(error, 'the floors of Redis', 'create the table with create()')
  throw failure.code === 'no-such-sequence'
    ? new IdError('unavailable', failure.message, { cause: error })
    : failure
}
