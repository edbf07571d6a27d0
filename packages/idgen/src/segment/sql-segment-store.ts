import type { SqlDialect, SqlResult } from '@lockstep/drivers'
import type { DurableSql } from '@lockstep/drivers/internal'
import { option } from '@lockstep/process/async'
import { retryOnConflict } from '../contention.ts'
import { idMax } from '../generator.ts'
import { RegressionGuard, type IdRange, storeBehind } from '../regression-guard.ts'
import { IdError } from '../id-error.ts'
import { checkExact, checkIdOptions } from '../options.ts'
import { sqlFailure } from '../sql/failure.ts'
import { hiddenInsertId } from '../sql/hidden-insert-id.ts'
import { identifier } from '../sql/identifier.ts'
import { checkedName, hasAtMost } from '../sql/name.ts'
import {
  crashSafe,
  mysqlNameType,
  runStatement,
  type SqlStoreOptions,
  sqlStoreRules,
  storeDatabase,
} from '../sql/statement.ts'
import type { Segment, SegmentStore } from './segment-store.ts'

const defaultTable = 'leaf_alloc'
const descriptionMax = 256
/** A tag that once existed must not begin again with its old ids. */
const remedy = 'create it with create(), and start above all ids in use'

/** The SQL statements for Leaf's table in one dialect. */
interface Statements {
  readonly createTable: string
  /** Parameters: tag, step, description, the first id. Does not change an existing tag. */
  readonly create: string
  readonly tags: string
  /** Parameters: tag. Returns its row with the next id as text. */
  readonly select: string
  /**
   * Parameters: count, tag, step, count again, the last id that this process got. Changes nothing if
   * the row has another step, has too few ids left, or is behind that id.
   */
  readonly load: string
  /** Returns the end of the taken ids as text, or `undefined` if none were taken. */
  loaded(result: SqlResult): string | undefined
}

const columns = (text: string, now: string): string => `
  biz_tag ${text} not null primary key,
  max_id bigint not null default 1,
  step int not null,
  description varchar(256) default null,
  update_time timestamp not null default ${now}`
const fromRow: Statements['loaded'] = ({ rows: [row] }) =>
  row === undefined ? undefined : String(row['max_id'])

const statements: Readonly<Record<SqlDialect, (table: string) => Statements>> = {
  postgres: (table) => ({
    createTable: `create table if not exists ${table} (${columns('varchar(128)', 'current_timestamp')})`,
    create: `insert into ${table} (biz_tag, step, description, max_id) values ($1, $2::int, $3, $4::bigint)
      on conflict (biz_tag) do nothing`,
    tags: `select biz_tag, step from ${table}`,
    select: `select biz_tag, step, max_id::text as max_id from ${table} where biz_tag = $1`,
    load: `update ${table} set max_id = max_id + $1::bigint, update_time = current_timestamp
      where biz_tag = $2 and step = $3::int and max_id <= ${idMax} - $4::bigint
        and max_id > $5::bigint
      returning max_id::text as max_id`,
    loaded: fromRow,
  }),
  sqlite: (table) => ({
    createTable: `create table if not exists ${table} (${columns('text', 'current_timestamp')})`,
    create: `insert into ${table} (biz_tag, step, description, max_id)
      values (?, cast(? as integer), ?, cast(? as integer))
      on conflict (biz_tag) do nothing`,
    tags: `select biz_tag, step from ${table}`,
    select: `select biz_tag, step, cast(max_id as text) as max_id from ${table} where biz_tag = ?`,
    load: `update ${table} set max_id = max_id + cast(? as integer), update_time = current_timestamp
      where biz_tag = ? and step = cast(? as integer) and max_id <= ${idMax} - cast(? as integer)
        and max_id > cast(? as integer)
      returning cast(max_id as text) as max_id`,
    loaded: fromRow,
  }),
  mysql: (table) => ({
    createTable: `create table if not exists ${table} (${columns(
      mysqlNameType,
      'current_timestamp on update current_timestamp',
    )}) ${crashSafe}`,
    create: `insert ignore into ${table} (biz_tag, step, description, max_id)
      values (?, cast(? as signed), ?, cast(? as signed))`,
    tags: `select biz_tag, step from ${table}`,
    select: `select biz_tag, step, cast(max_id as char) as max_id from ${table} where biz_tag = ?`,
    load: `update ${table} set max_id = last_insert_id(max_id + cast(? as signed))
      where biz_tag = ? and step = cast(? as signed) and max_id <= ${idMax} - cast(? as signed)
        and max_id > cast(? as signed)`,
    // MySQL's UPDATE returns no rows, so the value comes back as the insert id.
    loaded: ({ changed, insertId }) => (changed === 0 ? undefined : insertId),
  }),
}

/** Options of `SqlSegmentStore`. */
export interface SqlSegmentStoreOptions extends SqlStoreOptions {
  /** Default: `leaf_alloc`, the name that Leaf uses. */
  readonly table?: string
}

/** The definition of a new tag. */
export interface SegmentShape {
  /** The number of ids in a segment, at most 2,147,483,647. */
  readonly step: number
  /** The first id, at least 0. Default: 1. */
  readonly start?: bigint
  /** A note for people, of at most 256 characters. */
  readonly description?: string
}

interface LoadedSegment extends Segment, IdRange {}

/** Keeps segments in Leaf's table. Each tag is a row, and each load is one `UPDATE` of that row. */
export class SqlSegmentStore implements SegmentStore {
  readonly #database: DurableSql
  readonly #table: string
  readonly #statements: Statements
  /** The last known steps. A load succeeds only if the row still has the same step. */
  #steps = new Map<string, number>()
  /** The ids that this process received, by tag. Kept when a tag is removed, because it may be recreated. */
  readonly #issued = new Map<string, RegressionGuard>()

  constructor(options: SqlSegmentStoreOptions) {
    checkIdOptions(options, { ...sqlStoreRules, table: option.text })
    const { table = defaultTable } = options
    this.#database = storeDatabase(options, table)
    this.#table = identifier(table)
    this.#statements = statements[this.#database.dialect](this.#table)
  }

  /**
   * Creates a tag, and the table if it does not exist. Does not change an existing
   * tag.
   *
   * @throws {IdError} `invalid-option` or `unavailable`.
   */
  async create(tag: string, { step, start = 1n, description = '' }: SegmentShape): Promise<void> {
    checkedName('a tag', tag)
    if (!hasAtMost(descriptionMax, description)) {
      const text = `a description can have ${descriptionMax} characters, not ${description.length}`
      throw new IdError('invalid-option', text)
    }
    if (!Number.isInteger(step) || step < 1 || step > 2 ** 31 - 1) {
      throw new IdError(
        'invalid-option',
        `a step cannot have ${step} ids: choose 1 to 2,147,483,647`,
      )
    }
    checkExact({ start })
    if (start < 0n || start > idMax) {
      throw new IdError('invalid-option', `a tag cannot start at ${start}: choose 0 to 2^63 - 1`)
    }
    const { createTable, create } = this.#statements
    try {
      await this.#database.create(createTable)
      await runStatement(this.#database, create, [tag, String(step), description, String(start)])
    } catch (error) {
      throw sqlFailure(error, `tag '${tag}'`, 'the table could not be created')
    }
  }

  async tags(): Promise<ReadonlyMap<string, number>> {
    const { rows } = await this.#query(this.#statements.tags, [], `table ${this.#table}`)
    this.#steps = new Map(rows.map((row) => [String(row['biz_tag']), Number(row['step'])]))
    return this.#steps
  }

  async load(tag: string, size?: number): Promise<Segment> {
    let step = this.#steps.get(tag) ?? (await this.#readRow(tag)).step
    const issued = this.#issued.get(tag) ?? new RegressionGuard()
    this.#issued.set(tag, issued)
    return retryOnConflict(`the step of tag '${tag}'`, async () => {
      const count = size ?? step
      const loaded = await issued.take(`tag '${tag}'`, (after) =>
        this.#loadAfter(after, { tag, step, count }),
      )
      if (loaded !== undefined) return { first: loaded.first, end: loaded.end, step }
      // Captured before the read, because later responses may be ahead of the row that it returns.
      const { last } = issued
      const row = await this.#readRow(tag)
      if (last !== undefined && row.next <= last) {
        throw storeBehind(`tag '${tag}'`, row.next - 1n, last)
      }
      if (row.step === step) {
        const text = `tag '${tag}' has fewer than ${count} ids left below 2^63`
        throw new IdError('sequence-exhausted', text)
      }
      step = row.step
      return undefined
    })
  }

  async #loadAfter(
    after: bigint,
    { tag, step, count }: { readonly tag: string; readonly step: number; readonly count: number },
  ): Promise<LoadedSegment | undefined> {
    const values = [count, tag, step, count, after].map(String)
    const text = this.#statements.loaded(
      await this.#query(this.#statements.load, values, `tag '${tag}'`),
    )
    if (text === undefined) return undefined
    const end = BigInt(text)
    if (end === 0n) throw hiddenInsertId(this.#table)
    return { first: end - BigInt(count), last: end - 1n, end, step }
  }

  /** Reads the current step and the next id of a tag. */
  async #readRow(tag: string): Promise<{ readonly step: number; readonly next: bigint }> {
    const { rows } = await this.#query(this.#statements.select, [tag], `tag '${tag}'`)
    // A table created by Leaf may match tags case-insensitively.
    const row = rows.find((each) => each['biz_tag'] === tag)
    if (row === undefined) {
      const text = `there is no tag '${tag}' in ${this.#table}: ${remedy}`
      throw new IdError('no-such-sequence', text)
    }
    const step = Number(row['step'])
    this.#steps.set(tag, step)
    return { step, next: BigInt(String(row['max_id'])) }
  }

  async #query(sql: string, values: readonly string[], what: string): Promise<SqlResult> {
    try {
      return await runStatement(this.#database, sql, values)
    } catch (error) {
      throw sqlFailure(error, what, remedy)
    }
  }
}
