import type { PostgresClient } from '@lockstep/drivers'
import { DurableSql, withReserve } from '@lockstep/drivers/internal'
import { systemClock } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import type { Decision, DecisionLog, LeaseState, Remembered } from '../core/decision-log.ts'
import { checkTxOptions } from '../core/options.ts'
import { Lease } from './lease.ts'
import { readDecision } from './log-record.ts'
import { withQueryTimeout } from '../local/query-timeout.ts'
import { asInvalidOption } from '../local/client-checks.ts'
import { type PostgresSource, statementsOn } from '../local/postgres/postgres-client.ts'
import { saveWithRetries, type SharedLogOptions, sharedLogRules } from './shared-log.ts'

/** Options of a `PostgresLog`. */
export interface PostgresLogOptions extends SharedLogOptions {
  readonly pool: PostgresSource | PostgresClient
  /**
   * True refuses a database whose crash could lose a decision, and false accepts it. By default it causes one
   * warning. Only false accepts a single connection that is in a transaction.
   */
  readonly checksServer?: boolean
}

const tables = `
  create table if not exists lockstep_coordinator (
    name text primary key,
    lives text[] not null,
    version bigint not null default 1
  );
  create table if not exists lockstep_decision (
    transaction text primary key,
    coordinator text not null references lockstep_coordinator (name),
    decision jsonb not null
  )`

/** The row of the coordinator is locked until the new incarnation commits. */
const begin = `
  insert into lockstep_coordinator as known (name, lives)
  values ($1, array[substr(replace(gen_random_uuid()::text, '-', ''), 1, 12)])
  on conflict (name) do update
  set lives = (known.lives || excluded.lives)[greatest(1, cardinality(known.lives) - 998):],
    version = known.version + 1
  where known.version = $2
  returning to_json(lives)::text as lives`

const renew = `
  update lockstep_coordinator set version = version + 1
  where name = $1 and lives[cardinality(lives)] = $2
  returning name`

/** Writes nothing if another incarnation has begun. An incarnation that begins at the same time waits for this row. */
const save = `
  insert into lockstep_decision (transaction, coordinator, decision)
  select $1, name, $2::jsonb from lockstep_coordinator
  where name = $3 and lives[cardinality(lives)] = $4
  for share
  on conflict (transaction) do update set decision = excluded.decision
  returning transaction`

/**
 * A decision log in two tables of a PostgreSQL database, for applications without a disk of their own.
 *
 * Another process can take over the name of a coordinator, and completes its transactions. The former
 * coordinator cannot commit any more, and its `run` rejects with `taken-over`.
 */
export class PostgresLog implements DecisionLog {
  readonly #options: PostgresLogOptions
  readonly #database: DurableSql
  readonly #lease: Lease
  readonly #removing = new Set<Promise<unknown>>()
  #incarnation = ''

  constructor(options: PostgresLogOptions) {
    checkTxOptions(options, {
      ...sharedLogRules,
      pool: option.required(option.having('query')),
      checksServer: option.flag,
    })
    this.#options = options
    const { pool, checksServer } = options
    this.#database = new DurableSql(withReserve(statementsOn(pool)), {
      checksServer,
      table: 'lockstep_decision',
    })
    this.#lease = new Lease(options.clock ?? systemClock, options)
  }

  get lease(): LeaseState {
    return this.#lease.state
  }

  /** Creates the tables if they do not exist. Call this before the first start. */
  static async create(pool: PostgresSource | PostgresClient): Promise<void> {
    await withReserve(statementsOn(pool)).create(tables)
  }

  begin(): Promise<Remembered> {
    const { name } = this.#options
    return this.#lease.acquire({
      version: async () => {
        const sql = 'select version from lockstep_coordinator where name = $1'
        const [row] = (await this.#query(sql, [name])).rows
        return Number(row?.['version'] ?? 0)
      },
      begin: (version) => this.#begin(version),
      renew: async () => (await this.#query(renew, [name, this.#incarnation])).rows.length > 0,
    })
  }

  async #begin(version: number): Promise<Remembered | undefined> {
    const { name } = this.#options
    const [row] = (await this.#query(begin, [name, String(version)])).rows
    if (row === undefined) return undefined
    const incarnations = JSON.parse(String(row['lives'])) as readonly string[]
    this.#incarnation = incarnations.at(-1) ?? ''
    // The earlier incarnation can save nothing any more, so this is everything that it decided.
    const found = await this.#query(
      'select decision::text from lockstep_decision where coordinator = $1',
      [name],
    )
    const decisions = found.rows.map(({ decision }) => readDecision(JSON.parse(String(decision))))
    return { life: this.#incarnation, lives: incarnations.slice(0, -1), decisions }
  }

  save(decision: Decision): Promise<void> {
    const values = [
      decision.transaction,
      JSON.stringify(decision),
      this.#options.name,
      this.#incarnation,
    ]
    return saveWithRetries(this.#options, this.#lease.ending, () =>
      this.#query(save, values).then(
        ({ rows }) => (rows.length > 0 ? 'saved' : 'fenced'),
        // After a broken connection, it is unknown whether the decision was saved.
        (error: unknown) => ({ error, maybeApplied: true }),
      ),
    )
  }

  remove(transaction: string): void {
    const sql = 'delete from lockstep_decision where transaction = $1'
    // A lost removal only makes the next incarnation recheck finished participants.
    const removing = this.#query(sql, [transaction]).catch(() => undefined)
    this.#removing.add(removing)
    void removing.then(() => this.#removing.delete(removing))
  }

  #query(sql: string, values: readonly string[]): ReturnType<DurableSql['query']> {
    return withQueryTimeout(this.#database.query(sql, values).catch(asInvalidOption))
  }

  /** Waits for pending removals. The pool stays open. */
  async close(): Promise<void> {
    await this.#lease.end()
    await Promise.all(this.#removing)
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }
}
