import {
  postgresLiteral,
  type SqlDriver,
  type SqlRunner,
  type SqlValue,
  type TextRow,
} from '@lockstep/drivers'
import { warn } from '@lockstep/process/internal'
import { textOf } from '../undecided/tokens.ts'
import {
  type LogState,
  pendingChangeOf,
  type RowImage,
  type RowTest,
  type SentStatement,
  type Shape,
  type UndoLog,
} from '../undecided/undo-log.ts'
import { jsonRows } from './postgres-client.ts'

export type LogRunner = Pick<SqlRunner, 'query' | 'execute'>

/** Null without AT. A name in the schema would be an error for a role that may not use it. */
const mayRead = `select bool_and(has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select'))::text as may_read
from pg_class c join pg_namespace n on n.oid = relnamespace where nspname = 'lockstep' and relname in ('change', 'branch')`

const shape = `
select c.oid::regclass::text as name,
  array(
    select json_build_object('name', attname, 'isStored', true, 'isComparable', attgenerated <> 'v',
      'roundsTo', substring(format_type(atttypid, atttypmod) from '^(?:date$|(?:numeric|timestamp)[(].*)'),
      'isFresh', attgenerated = '' and coalesce(pg_get_expr(adbin, adrelid) ~ 'nextval|uuid', true))
    from pg_attribute left join pg_attrdef on adrelid = attrelid and adnum = attnum
    where attrelid = c.oid and attnum > 0 and not attisdropped order by attnum
  ) as columns,
  array(
    select to_json(array(
      select attname from unnest((indkey::int2[])[:indnkeyatts - 1]) part
      left join pg_attribute on attrelid = indrelid and attnum = part and indisunique
      union all select null where indpred is not null
    )) from pg_index where indrelid = c.oid and (indisunique or indisexclusion) order by not indisprimary
  ) as keys,
  exists (select from pg_trigger where tgrelid = c.oid and tgname in ('lockstep_change', 'lockstep_change_guard')) as "isEnabled",
  exists (
    select from pg_trigger where tgrelid = c.oid and not tgisinternal and not starts_with(tgname, 'lockstep_')
      and (tgtype & 1 = 0 or tgtype & 2 = 2)
  ) as "hasEffects",
  case when relkind = 'v' then pg_get_viewdef(c.oid) end as definition
from pg_class c where c.oid = to_regclass($1)`

/** A branch commits once, so its ID and a table name the trace of its rollback. No branch ID has a space. */
const trace = "concat('undone ', relation::oid, ' ', branch)"

/** Deletes the undo records of the branch `$1`, and leaves a trace for each of their tables. */
export const replaceWithTraces: string = `
with undone as (delete from lockstep.change where branch = $1 returning branch, relation)
insert into lockstep.branch (id, undone_at) select distinct ${trace}, statement_timestamp() from undone
on conflict do nothing`

const state = `
with start as (select coalesce(nullif($2, '')::float8, extract(epoch from statement_timestamp())::bigint - 2) as time),
tables as (
  select item, array(select relid from pg_partition_tree(to_regclass(name))) || to_regclass(name) as relations
  from json_array_elements_text($1::json) with ordinality named(name, item)
)
select 'change' as kind, item - 1 as item, position, branch, lockstep.full_name(relation) as relation, key as row_key,
  before as image_before, after as image_after
from tables join lockstep.change on relation = any (relations)
union all select 'time', null, time::bigint, null, null, null, null, null from start
union all select distinct 'open', 0, 0, ${trace}, null, null, null, null from lockstep.change
union all select 'undone', null, null, id, null, null, null, null from lockstep.branch
  where undone_at >= (select to_timestamp(time) from start)
    and split_part(id, ' ', 2) in (select unnest(relations)::oid::text from tables)`

const warned = new WeakSet<SqlDriver>()

/** The undo log, read within a transaction or outside of it. */
export class PostgresUndoLog implements UndoLog {
  readonly driver: SqlDriver
  readonly isOutside: boolean
  readonly #runner: LogRunner
  /** The work may switch to a role with fewer rights, and a denied read would abort its transaction. */
  readonly #mayLackRights: boolean

  constructor(driver: SqlDriver, runner: LogRunner, place: 'at' | 'other mode' | 'outside') {
    this.driver = driver
    this.isOutside = place === 'outside'
    this.#runner = runner
    this.#mayLackRights = place === 'other mode'
  }

  async exists(): Promise<boolean> {
    return typeof (await this.#runner.query(mayRead)).rows[0]?.['may_read'] === 'string'
  }

  async shapeOf(name: readonly string[]): Promise<Shape | undefined> {
    return (await jsonRows<Shape>(this.#runner, shape, [name.slice(-2).join('.')]))[0]
  }

  async state(tables: readonly Shape[], since: string | undefined): Promise<LogState> {
    const values = [JSON.stringify(tables.map(({ name }) => name)), since ?? '']
    const mayAsk = since === undefined ? await this.#mayRead() : since !== ''
    const rows = mayAsk ? (await this.#runner.query(state, values)).rows : []
    const of = (wanted: string): readonly TextRow[] => rows.filter(({ kind }) => kind === wanted)
    return {
      time: of('time')[0]?.['position'] ?? '',
      changes: of('change').map(pendingChangeOf),
      traces: of('undone').map(({ branch }) => String(branch)),
      pendingTraces: of('open').map(({ branch }) => String(branch)),
    }
  }

  /** A commit deletes the branch's row. */
  async haveCommitted(_: Shape, branches: readonly string[]): Promise<boolean> {
    const sql = `select id from lockstep.branch where id in (${branches.map((one) => postgresLiteral(one)).join()})`
    return (await this.#runner.query(sql)).rows.length === 0
  }

  async matching(
    test: RowTest,
    images: readonly RowImage[],
    statement: SentStatement,
  ): Promise<readonly RowImage[] | undefined> {
    const { where, values } = boundCondition(test, statement)
    const passed = new Set<RowImage | undefined>()
    // Each partition has its own order of columns.
    for (const relation of new Set(images.map(({ change }) => change.relation))) {
      const own = images.filter(({ change }) => change.relation === relation)
      const rows = await this.#attempt(
        `select lockstep_index::text from json_array_elements_text($${values.length + 1}::text::json)
           with ordinality lockstep_images(lockstep_image, lockstep_index)
         where exists (select from unnest(array[lockstep_image::${relation}]) as ${test.alias} where ${where})`,
        [...values, JSON.stringify(own.map(({ image }) => image))],
      )
      if (rows === undefined) return undefined
      for (const row of rows) passed.add(own[Number(row['lockstep_index']) - 1])
    }
    return images.filter((one) => passed.has(one))
  }

  async hasRow(test: RowTest, statement: SentStatement): Promise<boolean> {
    const { where, values } = boundCondition(test, statement)
    const sql = `select 1 from ${test.shape.name} as ${test.alias} where ${where}
      union all select 1 where row_security_active(${postgresLiteral(test.shape.name)}) limit 1`
    return (await this.#attempt(sql, values))?.length !== 0
  }

  /** `undefined` if the query fails. The transaction goes on. */
  async #attempt(
    sql: string,
    values: readonly SqlValue[],
  ): Promise<readonly Readonly<Record<string, unknown>>[] | undefined> {
    const runner = this.#runner
    if (!this.isOutside) await runner.query('savepoint lockstep_test')
    const result = await runner.execute(sql, values).catch(() => undefined)
    if (this.isOutside) return result?.rows
    if (result === undefined) await runner.query('rollback to savepoint lockstep_test')
    await runner.query('release savepoint lockstep_test')
    return result?.rows
  }

  async #mayRead(): Promise<boolean> {
    if (
      !this.#mayLackRights ||
      (await this.#runner.query(mayRead)).rows[0]?.['may_read'] === 'true'
    )
      return true
    if (!warned.has(this.driver))
      warn(
        'this role cannot read the undo log, so its statements may miss a row that AT has changed and then rolls back. Grant it USAGE on the schema lockstep, and SELECT on its tables',
      )
    warned.add(this.driver)
    return false
  }
}

/** The server refuses a value that a statement does not use, so the parameters get new numbers. */
function boundCondition(
  { condition }: RowTest,
  { values }: SentStatement,
): { readonly where: string; readonly values: readonly SqlValue[] } {
  const numbers = new Map<string | number, number>()
  const where = textOf(condition, ({ key = 0 }) => {
    if (!numbers.has(key)) numbers.set(key, numbers.size + 1)
    return `$${numbers.get(key)}`
  })
  return {
    where,
    values: Array.from(numbers.keys(), (key) => Reflect.get(Object(values), key) as SqlValue),
  }
}
