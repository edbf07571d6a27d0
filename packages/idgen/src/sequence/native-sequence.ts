import type { DurableSql } from '@lockstep/drivers/internal'
import { type InterruptibleClock, systemClock } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { tracerRule } from '@lockstep/process/internal'
import type { Tracer } from '@lockstep/process/observe'
import { batchFromStore, type IdGenerator, type NextOptions } from '../generator.ts'
import { storeBehind } from '../regression-guard.ts'
import { IdError } from '../id-error.ts'
import { type Monitor, monitorOf } from '../monitor.ts'
import { guardedIdObserver, type IdObserver } from '../observer.ts'
import { checkIdOptions } from '../options.ts'
import { sqlFailure } from '../sql/failure.ts'
import { quotable } from '../sql/identifier.ts'
import {
  withStatementTimeout,
  runStatement,
  type SqlStoreOptions,
  sqlStoreRules,
  storeDatabase,
} from '../sql/statement.ts'

/** Options of `NativeSequence`. The database must be PostgreSQL or PGlite. */
export interface NativeSequenceOptions extends SqlStoreOptions {
  /**
   * The name of the sequence, as in `CREATE SEQUENCE`. A name with capital letters needs quotes in
   * it, as in `'"User_id_seq"'`.
   */
  readonly name: string
  /** Measures round trips for the observer. Default: the clock of the system. */
  readonly clock?: Pick<InterruptibleClock, 'elapsed'>
  readonly observer?: IdObserver
  /** An OpenTelemetry tracer. Each load from the store gets a span. */
  readonly tracer?: Tracer
}

/** Takes ids, and then flushes the log that reserves them. Parameters: name, count. */
const takeIds = (flush: string): string => `select unnest(ids)::text as value from (
  select ids, ${flush} from (
    select array_agg(nextval($1::regclass)) as ids from generate_series(1, $2::int)) taken) flushed`
/** Returns the last id that any caller took. Parameters: name. */
const lastId = 'select pg_sequence_last_value($1::regclass)::text as value'
/**
 * Returns 1 if every id is higher than all earlier ones. With `CACHE`, each connection has ids of
 * its own. Parameters: name.
 */
const isMonotonic = `select (cache_size = 1 and increment > 0)::int::text as value
  from pg_sequence_parameters($1::regclass)`

/**
 * Issues the ids of a native PostgreSQL sequence (`nextval`).
 *
 * This is PostgreSQL's fastest way: it locks no row, and it writes once for 32 ids. A call waits for the disk
 * only while the WAL has unflushed records. The ids of a batch increase. There may be gaps between them if
 * other callers take ids at the same time.
 *
 * If the sequence regresses, after a restore from backup for example, callers get an error until it is set
 * above the last id of this process. With `CACHE` or a negative increment this cannot be detected.
 *
 * Other databases are refused. MariaDB has sequences too, but it does not wait until they are on the disk.
 * After a `kill -9`, MariaDB 10.11 reissued ids, even with NOCACHE, or it had lost the sequence. SQLite and
 * MySQL have no sequences.
 *
 * It flushes the WAL with an empty `pg_logical_emit_message`, which logical decoding shows with the prefix
 * `lockstep`. Without that right it creates and removes a large object. A role that may do neither is refused.
 */
export class NativeSequence implements IdGenerator<bigint> {
  readonly #database: DurableSql
  readonly #name: string
  readonly #clock: Pick<InterruptibleClock, 'elapsed'>
  readonly #observer: IdObserver | undefined
  readonly #monitor: Monitor
  /** The highest id that this process got. */
  #last: bigint | undefined
  /** Whether the sequence regressed. No ids are allocated until it is repaired. */
  #isBehind = false
  #isMonotonic = true

  /** @throws {IdError} `invalid-option` for other databases and for names that are not valid. */
  constructor(options: NativeSequenceOptions) {
    checkIdOptions(options, {
      ...sqlStoreRules,
      name: option.required(option.text),
      clock: option.having('elapsed'),
      observer: option.any,
      tracer: tracerRule,
    })
    const { name, clock = systemClock, observer } = options
    this.#database = storeDatabase(options, name)
    const { dialect } = this.#database
    if (dialect !== 'postgres') {
      const text = `native sequences need PostgreSQL, not ${dialect}: use a DatabaseSequence`
      throw new IdError('invalid-option', text)
    }
    this.#name = quotable(name)
    this.#clock = clock
    this.#observer = guardedIdObserver(observer)
    this.#monitor = monitorOf(options, 'load', name)
  }

  async next(options: NextOptions = {}): Promise<bigint> {
    const [id] = await this.nextBatch(1, options)
    return id as bigint
  }

  nextBatch(count: number, options?: NextOptions): Promise<readonly bigint[]> {
    const load = () => this.#monitor(() => this.#take(count))
    return batchFromStore(load, this.#observer, count, options)
  }

  async #take(count: number): Promise<readonly bigint[]> {
    const issued = this.#last
    if (this.#isBehind) await this.#checkCaughtUp(issued)
    const flush = await this.#translateErrors(withStatementTimeout(this.#database.flush()))
    const began = this.#clock.elapsed()
    const ids = await this.#values(takeIds(flush), [this.#name, String(count)])
    this.#observer?.loaded?.(this.#clock.elapsed() - began)
    const [first, last] = [ids[0] as bigint, ids.at(-1) as bigint]
    if (issued !== undefined && first <= issued && (await this.#checkMonotonic())) {
      this.#isBehind = true
      throw storeBehind(this.#label, first - 1n, issued)
    }
    if (this.#last === undefined || last > this.#last) this.#last = last
    return ids
  }

  async #checkCaughtUp(issued: bigint | undefined): Promise<void> {
    const [at = 0n] = await this.#values(lastId, [this.#name])
    if (issued !== undefined && at < issued) throw storeBehind(this.#label, at, issued)
    this.#isBehind = false
  }

  /** Whether the sequence is monotonic, so that a lower id means a regression. A negative result is cached. */
  async #checkMonotonic(): Promise<boolean> {
    if (this.#isMonotonic)
      this.#isMonotonic = (await this.#values(isMonotonic, [this.#name]))[0] === 1n
    return this.#isMonotonic
  }

  async #values(sql: string, values: readonly string[]): Promise<readonly bigint[]> {
    const { rows } = await this.#translateErrors(runStatement(this.#database, sql, values))
    return rows.flatMap(({ value }) => (typeof value === 'string' ? [BigInt(value)] : []))
  }

  async #translateErrors<Result>(pending: Promise<Result>): Promise<Result> {
    try {
      return await pending
    } catch (error) {
      throw sqlFailure(error, this.#label, remedyFor(this.#name))
    }
  }

  get #label(): string {
    return `sequence '${this.#name}'`
  }
}

/** Advice on finding the existing sequence, because a new one would reissue its ids. */
function remedyFor(name: string): string {
  const lower = name.toLowerCase()
  if (name === lower || name.includes('"')) {
    return 'pg_get_serial_sequence() tells the name for a column, and a new one must start above all ids in use'
  }
  const quoted = name.replaceAll(/[^.]+/g, '"$&"')
  return `PostgreSQL reads this name as ${lower}, so write it with quotes: '${quoted}'`
}
