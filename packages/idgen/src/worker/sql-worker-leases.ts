import type { SqlDialect, SqlResult } from '@lockstep/drivers'
import type { DurableSql } from '@lockstep/drivers/internal'
import { type Milliseconds, type Randomness, systemRandomness } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { retryOnConflict } from '../contention.ts'
import type { HighWaterMark } from '../high-water-mark.ts'
import { IdError } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'
import { sqlFailure } from '../sql/failure.ts'
import { identifier } from '../sql/identifier.ts'
import { layoutRows } from '../sql/layout-rows.ts'
import {
  crashSafe,
  hasChanged,
  runStatement,
  type SqlStoreOptions,
  sqlStoreRules,
  storeDatabase,
} from '../sql/statement.ts'
import {
  holderName,
  latestMark,
  leaseLost,
  leaseSettingRules,
  leaseSettings,
} from './lease-settings.ts'
import type { LeaseSettings, LentWorker, WorkerLeases } from './worker-leases.ts'

const defaultTable = 'lockstep_workers'
const retryDelayMs: Milliseconds = 200

/** The SQL fragments that differ between dialects. Parameters are numbered from 1. */
interface DialectFragments {
  readonly text: (value: number) => string
  readonly integer: (value: number) => string
  /** The clock of the database in milliseconds of Unix time. This one clock measures all leases. */
  readonly nowMs: string
  readonly insert: string
  readonly onConflict: string
  readonly changed: string
  readonly tableOptions?: string
}

const fragments: Readonly<Record<SqlDialect, DialectFragments>> = {
  postgres: {
    text: (value) => `$${value}`,
    integer: (value) => `$${value}::bigint`,
    nowMs: '(extract(epoch from clock_timestamp()) * 1000)::bigint',
    insert: 'insert into',
    onConflict: 'on conflict (worker_id) do nothing',
    changed: 'returning 1 as changed',
  },
  sqlite: {
    text: () => '?',
    integer: () => 'cast(? as integer)',
    nowMs: "cast(unixepoch('now', 'subsec') * 1000 as integer)",
    insert: 'insert into',
    onConflict: 'on conflict (worker_id) do nothing',
    changed: 'returning 1 as changed',
  },
  mysql: {
    text: () => '?',
    integer: () => 'cast(? as signed)',
    // `now()` uses the session's time zone, in which an hour repeats when daylight saving time ends.
    nowMs: "(timestampdiff(microsecond, '1970-01-01', utc_timestamp(3)) div 1000)",
    insert: 'insert ignore into',
    onConflict: '',
    changed: '',
    tableOptions: crashSafe,
  },
}

type Statements = Readonly<
  Record<
    | 'createTable'
    | 'free'
    | 'unused'
    | 'add'
    | 'take'
    | 'renew'
    | 'release'
    | 'mark'
    | 'saveMark'
    | 'end'
    | 'layouts'
    | 'addLayout',
    string
  >
>

/** Returns the statements for a table of leases. The comment on each statement lists its parameters. */
function statementsOf(
  { text, integer, nowMs, insert, onConflict, changed, tableOptions = '' }: DialectFragments,
  table: string,
): Statements {
  return {
    createTable: `create table if not exists ${table} (
      worker_id int not null primary key,
      holder varchar(64) not null,
      until_ms bigint not null,
      mark_ms bigint
    ) ${tableOptions}`,
    /**
     * Parameters: the number of workers, the latest mark with which an id can be used soon. Returns the
     * worker id that has been free for the longest time. Ids with later marks come last.
     */
    free: `select worker_id, mark_ms from ${table}
      where worker_id >= 0 and worker_id < ${integer(1)} and until_ms <= ${nowMs}
      order by case when mark_ms > ${integer(2)} then 1 else 0 end, until_ms limit 1`,
    /** Returns the lowest number that was never leased. */
    unused: `select min(n) as worker_id
      from (select 0 as n union all select worker_id + 1 from ${table} where worker_id >= 0) candidates
      where not exists (select 1 from ${table} where worker_id = n)`,
    /** Parameters: worker. */
    end: `select until_ms from ${table} where worker_id = ${integer(1)}`,
    layouts: `select worker_id, holder as layout from ${table} where worker_id < 0`,
    /** Parameters: a negative number, layout. The lease of such a row never ends. */
    addLayout: `${insert} ${table} (worker_id, holder, until_ms)
      values (${integer(1)}, ${text(2)}, ${Number.MAX_SAFE_INTEGER}) ${onConflict}`,
    /** Parameters: worker, holder, length of the lease. */
    add: `${insert} ${table} (worker_id, holder, until_ms)
      values (${integer(1)}, ${text(2)}, ${nowMs} + ${integer(3)}) ${onConflict} ${changed}`,
    /** Parameters: holder, length of the lease, worker. */
    take: `update ${table} set holder = ${text(1)}, until_ms = ${nowMs} + ${integer(2)}
      where worker_id = ${integer(3)} and until_ms <= ${nowMs} ${changed}`,
    /** Parameters: length of the lease, worker, holder. */
    renew: `update ${table} set until_ms = ${nowMs} + ${integer(1)}
      where worker_id = ${integer(2)} and holder = ${text(3)} ${changed}`,
    /** Parameters: worker, holder. */
    release: `update ${table} set until_ms = ${nowMs}, holder = ''
      where worker_id = ${integer(1)} and holder = ${text(2)} ${changed}`,
    /** Parameters: worker. */
    mark: `select mark_ms from ${table} where worker_id = ${integer(1)}`,
    /** Parameters: mark, worker, holder. */
    saveMark: `update ${table} set mark_ms = ${integer(1)}
      where worker_id = ${integer(2)} and holder = ${text(3)} ${changed}`,
  }
}

/** Options of `SqlWorkerLeases`. */
export interface SqlWorkerLeasesOptions extends LeaseSettings, SqlStoreOptions {
  /** Default: `lockstep_workers`. */
  readonly table?: string
  /**
   * Leases only this worker id, so that a process with a fixed number and those that lease theirs exclude
   * each other. Default: any free one.
   */
  readonly workerId?: number
  /** Generates holder names. Default: the system's secure source. */
  readonly randomness?: Randomness
}

/** Leases worker ids from a table with one row for each id, timed by the database's clock. */
export class SqlWorkerLeases implements WorkerLeases {
  readonly #database: DurableSql
  readonly #statements: Statements
  readonly #fixedId: number | undefined
  /** The expiry of another holder's lease of the fixed worker id, at the last attempt. */
  #seenEndMs: number | undefined
  readonly #randomness: Randomness
  readonly #settings: Required<LeaseSettings>

  constructor(options: SqlWorkerLeasesOptions) {
    checkIdOptions(options, {
      ...leaseSettingRules,
      ...sqlStoreRules,
      table: option.text,
      workerId: option.count({ min: 0, max: 2 ** 31 - 2 }),
      randomness: option.having('draw'),
    })
    const { table = defaultTable, workerId, randomness = systemRandomness, ...settings } = options
    this.#database = storeDatabase(options, table)
    this.#statements = statementsOf(fragments[this.#database.dialect], identifier(table))
    this.#fixedId = workerId
    this.#randomness = randomness
    this.#settings = leaseSettings(settings)
  }

  /** Creates the table if it does not exist. */
  async create(): Promise<void> {
    await this.#database.create(this.#statements.createTable).catch(fail)
  }

  async lend(workersMax: number = Number.POSITIVE_INFINITY): Promise<LentWorker | undefined> {
    const holder = holderName(this.#randomness)
    if (this.#fixedId !== undefined) return this.#leaseFixedId(this.#fixedId, holder)
    const workers = Math.min(this.#settings.workers, workersMax)
    const granted = await retryOnConflict('the table of worker leases', async () => {
      const latestMs = latestMark(this.#settings)
      const { rows } = await this.#query(this.#statements.free, [workers, latestMs].map(String))
      const [free] = rows
      const isReady = free !== undefined && Number(free['mark_ms'] ?? 0) <= latestMs
      const unused = isReady ? workers : await this.#unused()
      const isNew = unused < workers
      if (!isNew && free === undefined) return 'none'
      const workerId = isNew ? unused : Number(free?.['worker_id'])
      const lease = String(this.#settings.leaseMs)
      const isOurs = isNew
        ? await this.#change(this.#statements.add, [String(workerId), holder, lease])
        : await this.#change(this.#statements.take, [holder, lease, String(workerId)])
      // Another node took this id first. There may be another free one.
      return isOurs ? this.#leaseOf(workerId, holder) : undefined
    })
    return granted === 'none' ? undefined : granted
  }

  /** Waits out a crashed holder's lease, but gives up on a lease that is still being renewed. */
  async #leaseFixedId(workerId: number, holder: string): Promise<LentWorker | undefined> {
    const { add, take, end } = this.#statements
    const [id, lease, seenMs] = [String(workerId), String(this.#settings.leaseMs), this.#seenEndMs]
    this.#seenEndMs = undefined
    const isOurs =
      (await this.#change(take, [holder, lease, id])) ||
      (await this.#change(add, [id, holder, lease]))
    if (isOurs) return this.#leaseOf(workerId, holder)
    const endMs = Number((await this.#query(end, [id])).rows[0]?.['until_ms'])
    if (seenMs !== undefined && endMs > seenMs) return undefined
    this.#seenEndMs = endMs
    const text = `worker id ${workerId} is leased to another holder: wait until that lease expires`
    throw new IdError('unavailable', text, { retryAfterMs: retryDelayMs })
  }

  #leaseOf(workerId: number, holder: string): LentWorker {
    const { renew, release } = this.#statements
    const own = [String(workerId), holder]
    return {
      workerId,
      forMs: this.#settings.leaseMs,
      renew: () => this.#change(renew, [String(this.#settings.leaseMs), ...own]),
      release: async () => {
        await this.#change(release, own)
      },
      mark: this.#markOf(workerId, holder),
    }
  }

  #markOf(workerId: number, holder: string): HighWaterMark {
    const { mark, saveMark, layouts, addLayout } = this.#statements
    return {
      load: async () => {
        const { rows } = await this.#query(mark, [String(workerId)])
        const found = rows[0]?.['mark_ms']
        return found === null || found === undefined ? undefined : Number(found)
      },
      save: async (markMs) => {
        const values = [String(Math.ceil(markMs)), String(workerId), holder]
        if (!(await this.#change(saveMark, values))) throw leaseLost(workerId)
      },
      layouts: layoutRows({
        list: () => this.#query(layouts),
        insert: (row, layout) => this.#query(addLayout, [String(row), layout]),
      }),
    }
  }

  async #unused(): Promise<number> {
    const { rows } = await this.#query(this.#statements.unused)
    return Number(rows[0]?.['worker_id'])
  }

  async #change(sql: string, values: readonly string[]): Promise<boolean> {
    return hasChanged(await this.#query(sql, values))
  }

  #query(sql: string, values: readonly string[] = []): Promise<SqlResult> {
    return runStatement(this.#database, sql, values).catch(fail)
  }
}

function fail(error: unknown): never {
  throw sqlFailure(error, 'worker leases', 'create the table with create()')
}
