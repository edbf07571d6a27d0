import type { SqlDialect, SqlResult } from '@lockstep/drivers'
import type { DurableSql } from '@lockstep/drivers/internal'
import { option } from '@lockstep/process/async'
import type { HighWaterMark } from '../high-water-mark.ts'
import { retryOnConflict } from '../contention.ts'
import { IdError } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'
import { sqlFailure } from '../sql/failure.ts'
import { identifier } from '../sql/identifier.ts'
import { layoutRows } from '../sql/layout-rows.ts'
import { checkedName } from '../sql/name.ts'
import {
  crashSafe,
  mysqlNameType,
  runStatement,
  type SqlStoreOptions,
  sqlStoreRules,
  storeDatabase,
} from '../sql/statement.ts'
import { leaseSettingRules } from './lease-settings.ts'
import type { WorkerRegistry } from './registered-worker.ts'

const defaultTable = 'lockstep_nodes'

/** The SQL statements for a table of nodes in one dialect. */
interface Statements {
  readonly createTable: string
  /** Parameters: node. */
  readonly select: string
  /** Returns the number after the highest one that was ever assigned. */
  readonly unused: string
  /** Parameters: node, the number of workers. Adds nothing if the node or its number exists. */
  readonly add: string
  /** Parameters: mark, node. */
  readonly saveMark: string
  readonly layouts: string
  /** Parameters: layout, a negative number. */
  readonly addLayout: string
}

const createTable = (table: string, text: string): string =>
  `create table if not exists ${table} (
    node ${text} not null primary key, worker_id int not null unique, mark_ms bigint)`
const layouts = (table: string): string =>
  `select worker_id, node as layout from ${table} where worker_id < 0`
const nextUnusedId = (table: string): string =>
  `select coalesce(max(worker_id) + 1, 0) as worker_id from ${table} where worker_id >= 0`
const insertClause = (table: string, node: string, workers: string): string =>
  `into ${table} (node, worker_id) select ${node}, coalesce(max(worker_id) + 1, 0) from ${table}
    where worker_id >= 0 having coalesce(max(worker_id) + 1, 0) < ${workers}`

const statements: Readonly<Record<SqlDialect, (table: string) => Statements>> = {
  postgres: (table) => ({
    createTable: createTable(table, 'varchar(128)'),
    select: `select node, worker_id, mark_ms from ${table} where node = $1`,
    unused: nextUnusedId(table),
    add: `insert ${insertClause(table, '$1', '$2::int')} on conflict do nothing`,
    saveMark: `update ${table} set mark_ms = $1::bigint where node = $2`,
    layouts: layouts(table),
    addLayout: `insert into ${table} (node, worker_id) values ($1, $2::int) on conflict do nothing`,
  }),
  sqlite: (table) => ({
    createTable: createTable(table, 'text'),
    select: `select node, worker_id, mark_ms from ${table} where node = ?`,
    unused: nextUnusedId(table),
    add: `insert ${insertClause(table, '?', 'cast(? as integer)')} on conflict do nothing`,
    saveMark: `update ${table} set mark_ms = cast(? as integer) where node = ?`,
    layouts: layouts(table),
    addLayout: `insert into ${table} (node, worker_id) values (?, cast(? as integer)) on conflict do nothing`,
  }),
  mysql: (table) => ({
    createTable: `${createTable(table, mysqlNameType)} ${crashSafe}`,
    select: `select node, worker_id, mark_ms from ${table} where node = ?`,
    unused: nextUnusedId(table),
    add: `insert ignore ${insertClause(table, '?', 'cast(? as signed)')}`,
    saveMark: `update ${table} set mark_ms = cast(? as signed) where node = ?`,
    layouts: layouts(table),
    addLayout: `insert ignore into ${table} (node, worker_id) values (?, cast(? as signed))`,
  }),
}

/** Options of `SqlWorkerRegistry`. */
export interface SqlWorkerRegistryOptions extends SqlStoreOptions {
  /** Default: `lockstep_nodes`. */
  readonly table?: string
  /** The number of worker ids, counted from 0. Default: 1,024. */
  readonly workers?: number
}

/** Keeps worker ids forever, in a table with one row for each node. */
export class SqlWorkerRegistry implements WorkerRegistry {
  readonly #database: DurableSql
  readonly #statements: Statements
  readonly #workers: number

  constructor(options: SqlWorkerRegistryOptions) {
    checkIdOptions(options, {
      ...sqlStoreRules,
      table: option.text,
      workers: leaseSettingRules.workers,
    })
    const { table = defaultTable, workers = 1024 } = options
    this.#database = storeDatabase(options, table)
    this.#statements = statements[this.#database.dialect](identifier(table))
    this.#workers = workers
  }

  /** Creates the table if it does not exist. */
  async create(): Promise<void> {
    await this.#database.create(this.#statements.createTable).catch(fail)
  }

  async register(
    node: string,
  ): Promise<{ readonly workerId: number; readonly mark: HighWaterMark }> {
    checkedName('a node', node)
    return retryOnConflict('the registry of workers', async () => {
      const row = await this.#row(node)
      if (row !== undefined) return { workerId: Number(row['worker_id']), mark: this.#markOf(node) }
      const { rows } = await this.#query(this.#statements.unused)
      if (Number(rows[0]?.['worker_id']) >= this.#workers) {
        const text = `all ${this.#workers} worker ids belong to nodes: raise workers if the layout has more, or lease ids instead`
        throw new IdError('exhausted', text)
      }
      // If several nodes register at the same moment, only one gets this number. The others try
      // again.
      await this.#query(this.#statements.add, [node, String(this.#workers)])
      return undefined
    })
  }

  #markOf(node: string): HighWaterMark {
    return {
      load: async () => {
        const found = (await this.#row(node))?.['mark_ms']
        return found === null || found === undefined ? undefined : Number(found)
      },
      save: async (markMs) => {
        await this.#query(this.#statements.saveMark, [String(Math.ceil(markMs)), node])
      },
      layouts: layoutRows({
        list: () => this.#query(this.#statements.layouts),
        // No node has a name that begins with a space.
        insert: (workerId, layout) =>
          this.#query(this.#statements.addLayout, [` ${layout}`, String(workerId)]),
      }),
    }
  }

  async #row(node: string): Promise<SqlResult['rows'][number] | undefined> {
    const { rows } = await this.#query(this.#statements.select, [node])
    const [row] = rows
    if (row === undefined || row['node'] === node) return row
    const text = `this table treats node '${node}' as '${String(row['node'])}': give its column 'node' a binary collation`
    throw new IdError('invalid-option', text)
  }

  #query(sql: string, values: readonly string[] = []): Promise<SqlResult> {
    return runStatement(this.#database, sql, values).catch(fail)
  }
}

function fail(error: unknown): never {
  throw sqlFailure(error, 'the registry of workers', 'create the table with create()')
}
