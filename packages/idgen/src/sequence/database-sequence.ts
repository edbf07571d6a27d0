/**
 * The `SEQUENCE` table: each name is a row, and one `UPDATE` of that row allocates ids.
 *
 * Ids increase across all callers. If a response is lost, its ids are skipped. They are never reissued,
 * because a statement may have run even if it failed.
 *
 * If the row regresses, after a restore from backup for example, callers get an error until it is repaired.
 *
 * Each call costs one round trip and one synced write. If you need many ids, take them in batches or use
 * segments.
 */
import type { SqlResult } from '@lockstep/drivers'
import type { DurableSql } from '@lockstep/drivers/internal'
import { type InterruptibleClock, systemClock } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { tracerRule, warnOfMisspelling } from '@lockstep/process/internal'
import type { Tracer } from '@lockstep/process/observe'
import { batchFromStore, type IdGenerator, idMax, type NextOptions } from '../generator.ts'
import { RegressionGuard, type IdRange, storeBehind } from '../regression-guard.ts'
import { retryOnConflict } from '../contention.ts'
import { IdError } from '../id-error.ts'
import { type Monitor, monitorOf } from '../monitor.ts'
import { guardedIdObserver, type IdObserver } from '../observer.ts'
import { checkExact, checkIdOptions } from '../options.ts'
import { sqlFailure } from '../sql/failure.ts'
import { identifier } from '../sql/identifier.ts'
import { checkedName } from '../sql/name.ts'
import {
  runStatement,
  type SqlStoreOptions,
  sqlStoreRules,
  storeDatabase,
} from '../sql/statement.ts'
import { type SequenceStatements, sequenceStatements } from './statements.ts'

const defaultTable = 'lockstep_sequences'
const stepMax = 1_000_000n
/** A sequence that once existed must not begin again with its old ids. */
const remedy = 'create it with create(), and start above all ids in use'

/** Options of `DatabaseSequence`. */
export interface DatabaseSequenceOptions extends SqlStoreOptions {
  readonly name: string
  /** The table with the sequence. Default: `lockstep_sequences`. */
  readonly table?: string
  /** Measures round trips for the observer. Default: the clock of the system. */
  readonly clock?: Pick<InterruptibleClock, 'elapsed'>
  readonly observer?: IdObserver
  /** An OpenTelemetry tracer. Each load from the store gets a span. */
  readonly tracer?: Tracer
}

/** The definition of a new sequence. */
export interface SequenceShape {
  /** The first id, at least 0. Default: 1. */
  readonly start?: bigint
  /** The distance between two ids, at most 1,000,000. Default: 1. */
  readonly step?: bigint
  /** The highest id. Default: 2^63 - 1. */
  readonly highest?: bigint
}

/** Issues ids from a sequence stored as a table row. `create` inserts the row. */
export class DatabaseSequence implements IdGenerator<bigint> {
  readonly #database: DurableSql
  readonly #name: string
  readonly #table: string
  readonly #statements: SequenceStatements
  readonly #clock: Pick<InterruptibleClock, 'elapsed'>
  readonly #observer: IdObserver | undefined
  readonly #monitor: Monitor
  /** The last known step of the row. An allocation succeeds only if the row still has the same step. */
  #step: bigint | undefined
  readonly #issued = new RegressionGuard()

  constructor(options: DatabaseSequenceOptions) {
    checkIdOptions(options, {
      ...sqlStoreRules,
      name: option.required(option.text),
      table: option.text,
      clock: option.having('elapsed'),
      observer: option.any,
      tracer: tracerRule,
    })
    const { name, table = defaultTable, clock = systemClock, observer } = options
    this.#database = storeDatabase(options, table)
    this.#name = checkedName('a sequence', name)
    this.#table = identifier(table)
    this.#statements = sequenceStatements[this.#database.dialect](this.#table)
    this.#clock = clock
    this.#observer = guardedIdObserver(observer)
    this.#monitor = monitorOf(options, 'load', name)
  }

  /**
   * Creates the sequence, and the table if it does not exist. Does not change an existing sequence.
   *
   * @throws {IdError} `invalid-option` or `unavailable`.
   */
  async create(options: SequenceShape = {}): Promise<void> {
    warnOfMisspelling(options, ['start', 'step', 'highest'])
    const { start = 1n, step = 1n, highest = idMax } = options
    checkExact({ start, step, highest })
    if (step < 1n || step > stepMax || start < 0n || highest > idMax || start > highest) {
      const text = `a sequence cannot go from ${start} to ${highest} in steps of ${step}`
      throw new IdError('invalid-option', `${text}: 0 <= start <= highest, 1 <= step <= ${stepMax}`)
    }
    try {
      await this.#database.create(this.#statements.createTable)
      await runStatement(
        this.#database,
        this.#statements.create,
        [this.#name, start - step, step, highest].map(String),
      )
    } catch (error) {
      throw sqlFailure(error, `sequence '${this.#name}'`, 'the table could not be created')
    }
  }

  async next(options: NextOptions = {}): Promise<bigint> {
    const [id] = await this.nextBatch(1, options)
    return id as bigint
  }

  nextBatch(count: number, options?: NextOptions): Promise<readonly bigint[]> {
    const load = () => this.#monitor(() => this.#take(count))
    return batchFromStore(load, this.#observer, count, options)
  }

  /** Takes `count` ids, or none. */
  async #take(count: number): Promise<bigint[]> {
    let step = this.#step ?? (await this.#readRow()).step
    return retryOnConflict(`the step of sequence '${this.#name}'`, async () => {
      const taken = await this.#issued.take(`sequence '${this.#name}'`, (after) =>
        this.#takeAfter(after, count, step),
      )
      if (taken !== undefined) {
        return Array.from({ length: count }, (_, index) => taken.first + BigInt(index) * step)
      }
      // Captured before the read, because later responses may be ahead of the row that it returns.
      const { last } = this.#issued
      const row = await this.#readRow()
      if (last !== undefined && row.last < last) {
        throw storeBehind(`sequence '${this.#name}'`, row.last, last)
      }
      if (row.step === step) {
        const text = `sequence '${this.#name}' has fewer than ${count} ids left: raise highest_id in ${this.#table}`
        throw new IdError('sequence-exhausted', text)
      }
      step = row.step
      return undefined
    })
  }

  async #takeAfter(after: bigint, count: number, step: bigint): Promise<IdRange | undefined> {
    const values = [count, this.#name, count, step, after].map(String)
    const taken = this.#statements.taken(await this.#query(this.#statements.take, values))
    if (taken === undefined) return undefined
    const last = BigInt(taken)
    return { first: last - BigInt(count - 1) * step, last }
  }

  /** Reads the current step and the last id of the row. */
  async #readRow(): Promise<{ readonly step: bigint; readonly last: bigint }> {
    const { rows } = await this.#query(this.#statements.select, [this.#name])
    const [row] = rows
    if (row === undefined) {
      const text = `there is no sequence '${this.#name}' in ${this.#table}: ${remedy}`
      throw new IdError('no-such-sequence', text)
    }
    this.#step = BigInt(String(row['step']))
    return { step: this.#step, last: BigInt(String(row['last_id'])) }
  }

  async #query(sql: string, values: readonly string[]): Promise<SqlResult> {
    const began = this.#clock.elapsed()
    try {
      const result = await runStatement(this.#database, sql, values)
      this.#observer?.loaded?.(this.#clock.elapsed() - began)
      return result
    } catch (error) {
      throw sqlFailure(error, `sequence '${this.#name}'`, remedy)
    }
  }
}
