import {
  postgresLiteral,
  type SqlDriver,
  type SqlRunner,
  type SqlValue,
  type TextRow,
} from '@lockstep/drivers'
import { warn } from '@lockstep/process/internal'
import { quoteName } from '../undecided/quote-name.ts'
import { isOtherBranch, type Reader } from '../undecided/reader.ts'
import { textOf } from '../undecided/tokens.ts'
import {
  type Activity,
  type BranchChanges,
  branchChangesOf,
  type ChangeQuery,
  type LockedTable,
  type RowTest,
  type SentStatement,
  type Shape,
  type UndoLog,
} from '../undecided/undo-log.ts'
import { jsonRows } from './postgres-client.ts'
import { trace, undoneTableWith } from './rollback-traces.ts'

export type LogRunner = Pick<SqlRunner, 'query' | 'execute'>

/** Null without AT. A name in the schema would be an error for a role that may not use it. */
const mayRead = `select bool_and(has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select'))::text as may_read
from pg_class c join pg_namespace n on n.oid = relnamespace where nspname = 'lockstep' and relname in ('change', 'branch')`

const shapeQuery = `
select c.oid::regclass::text as name,
  array(
    select json_build_object('name', attname, 'isStored', true, 'isComparable', attgenerated <> 'v',
      'isKey', exists (select from pg_constraint where conrelid = c.oid and contype = 'p' and attnum = any (conkey)),
      'fallback', case when attidentity <> '' then 'nextval()' when attgenerated = '' then pg_get_expr(adbin, adrelid) end,
      'roundsTo', substring(format_type(atttypid, atttypmod) from '^(?:date$|(?:numeric|timestamp)[(].*)'),
      'isFresh', attgenerated = '' and coalesce(pg_get_expr(adbin, adrelid) ~ 'nextval|uuid', true))
    from pg_attribute left join pg_attrdef on adrelid = attrelid and adnum = attnum
    where attrelid = c.oid and attnum > 0 and not attisdropped order by attnum
  ) as columns,
  array(
    select to_json(array(
      (select attname from unnest((indkey::int2[])[:indnkeyatts - 1]) with ordinality parts(part, place)
       left join pg_attribute on attrelid = indrelid and attnum = part and indisunique order by place)
      union all select null where indpred is not null
    )) from pg_index where indrelid = c.oid and (indisunique or indisexclusion) order by not indisprimary
  ) as keys,
  exists (select from pg_trigger where tgrelid = c.oid and tgname in ('lockstep_change', 'lockstep_change_guard')) as "isEnabled",
  exists (
    select from pg_trigger where tgrelid = c.oid and not tgisinternal and not starts_with(tgname, 'lockstep_')
      and (tgtype & 1 = 0 or tgtype & 2 = 2 or relkind = 'v')
  ) or exists (select from pg_rewrite where ev_class = c.oid and ev_type <> '1') as "hasEffects",
  array(
    select prosrc from pg_trigger join pg_proc p on p.oid = tgfoid
    where tgrelid = c.oid and not tgisinternal and not starts_with(tgname, 'lockstep_')
  ) as triggers,
  case when relkind = 'v' then pg_get_viewdef(c.oid) end as definition
from pg_class c where c.oid = to_regclass($1)`

/** A function that is not volatile cannot write. A body in standard SQL is stored parsed. */
const routinesQuery = `
select coalesce(nullif(prosrc, ''), pg_get_functiondef(p.oid)) as body from pg_proc p join pg_language l on l.oid = prolang
where provolatile = 'v' and lanname not in ('c', 'internal') and pronamespace <> 'pg_catalog'::regnamespace
  and lower(proname) in (select json_array_elements_text($1::json))`

const isTraceSince = (relation: string, since: string): string =>
  `marker.undone_at >= to_timestamp(${since}) and split_part(marker.id, ' ', 2) = ${relation}::oid::text`

const partitionsOf = (name: string): string =>
  `array(select relid from pg_partition_tree(to_regclass(${name})) union select to_regclass(${name}))`

const activityQuery = (isOther: string): string => `
with start as (select coalesce(nullif($2, '')::bigint, extract(epoch from statement_timestamp())::bigint - 2) as time)
select time::text, exists (${undoneTableWith('select')}) as "seesUndone", array(
  select to_json(array(
    select lockstep.full_name(part)
    from unnest(${partitionsOf('name')}) part
    where exists (select from lockstep.change where relation = part and ${isOther} offset 0)
      or exists (select from lockstep.branch marker where ${isTraceSince('part', 'time')} offset 0)
  )) from unnest(array(select json_array_elements_text($1::json))) with ordinality named(name, item) order by item
) as relations from start`

const warned = new WeakSet<SqlDriver>()

/** The undo log, read within a transaction or outside of it. */
export class PostgresUndoLog implements UndoLog {
  readonly driver: SqlDriver
  readonly isOutside: boolean
  readonly #runner: LogRunner
  /** The work may switch to a role with fewer rights, and a denied read would abort its transaction. */
  readonly #mayLackRights: boolean
  readonly #isOther: string
  /** Whether the role could read the images of recent rollbacks at the last `activity`. */
  #seesUndone = false

  constructor(driver: SqlDriver, runner: LogRunner, reader: Reader, place: 'within' | 'outside') {
    this.driver = driver
    this.isOutside = place === 'outside'
    this.#runner = runner
    this.#mayLackRights = place === 'within' && reader.at === undefined
    this.#isOther = isOtherBranch(reader, postgresLiteral)
  }

  async exists(): Promise<boolean> {
    return typeof (await this.#runner.query(mayRead)).rows[0]?.['may_read'] === 'string'
  }

  async shapeOf(name: readonly string[]): Promise<Shape | undefined> {
    return (await jsonRows<Shape>(this.#runner, shapeQuery, [name.slice(-2).join('.')]))[0]
  }

  async routines(names: readonly string[]): Promise<readonly string[]> {
    const { rows } = await this.#runner.query(routinesQuery, [JSON.stringify(names)])
    return rows.map(({ body }) => String(body))
  }

  async activity(tables: readonly Shape[], since: string | undefined): Promise<Activity> {
    const values = [JSON.stringify(tables.map(({ name }) => name)), since ?? '']
    const mayAsk = since === undefined ? await this.#mayRead() : since !== ''
    const sql = activityQuery(this.#isOther)
    const [found] = mayAsk
      ? await jsonRows<Activity & { readonly seesUndone: boolean }>(this.#runner, sql, values)
      : []
    this.#seesUndone = found?.seesUndone === true
    return found ?? { time: '', relations: [] }
  }

  async changes(
    query: ChangeQuery,
    statement: SentStatement,
  ): Promise<readonly BranchChanges[] | undefined> {
    const { test, relation } = query
    if (test === undefined)
      return (await this.#runner.query(this.#changeQuery(query, 'true'))).rows.map(branchChangesOf)
    const { where, values } = boundCondition(test, statement)
    const passes = `exists (select from unnest(array[lockstep_image::${relation}]) as ${test.alias} where ${where})`
    const rows = await this.#attempt(this.#changeQuery(query, passes), values)
    return rows?.map((row) => branchChangesOf(row as TextRow))
  }

  async openAmong(_: Shape, branches: readonly string[]): Promise<readonly string[]> {
    const sql = `select distinct branch from lockstep.change where branch in (${listOf(branches)})`
    return (await this.#runner.query(sql)).rows.map(({ branch }) => String(branch))
  }

  /** A commit deletes the branch's row. */
  async haveCommitted(_: Shape, branches: readonly string[]): Promise<boolean> {
    const sql = `select id from lockstep.branch where id in (${listOf(branches)})`
    return (await this.#runner.query(sql)).rows.length === 0
  }

  async hasRow({ name }: Shape, test: RowTest, statement: SentStatement): Promise<boolean> {
    const { where, values } = boundCondition(test, statement)
    const sql = `select 1 from ${name} as ${test.alias} where ${where}
      union all select 1 where row_security_active(${postgresLiteral(name)}) limit 1`
    return (await this.#attempt(sql, values))?.length !== 0
  }

  rowKey({ shape: { keys }, alias }: LockedTable): string {
    return `row(${keys[0]?.map((name) => `${alias}.${quoteName(String(name), 'postgres')}`).join()})::text`
  }

  hasKeyAmong(table: LockedTable, keys: readonly string[]): string {
    return `${this.rowKey(table)} in (${listOf(keys)})`
  }

  /** The text of a key with a time depends on the session's settings. If those differ, its row is not left out. */
  async isUnlocked(table: LockedTable): Promise<string> {
    if (!(await this.#mayRead())) return 'true'
    return `not exists (select from lockstep.change lockstep_lock
      where relation = any (${partitionsOf(postgresLiteral(table.shape.name))})
        and key = ${this.rowKey(table)} collate "default" and ${this.#isOther} offset 0)`
  }

  /** `passes` is a condition on `lockstep_image`. No image leaves the server. */
  #changeQuery({ relation, images, since, listsAll }: ChangeQuery, passes: string): string {
    const table = `${postgresLiteral(relation)}::regclass`
    const pending = `from lockstep.change where relation = ${table} and ${this.#isOther}`
    const undone = this.#seesUndone
      ? 'key, unnest(array[before, after]) from lockstep.branch marker left join lockstep.undone on trace = id'
      : 'null, null from lockstep.branch marker'
    const records =
      images === 'current'
        ? `select distinct on (key) ${trace}, branch, key, after ${pending} order by key, position desc`
        : `select ${trace}, branch, key, unnest(array[before, after]) ${pending}
           union all select id, null, ${undone} where ${isTraceSince(table, since)}`
    return `select * from (
      select lockstep_trace as trace, lockstep_branch as branch, min(case when lockstep_key is null then '-'
        when lockstep_image is null then null when ${passes} then lockstep_key end) as row_key
      from (${records}) lockstep_records(lockstep_trace, lockstep_branch, lockstep_key, lockstep_image) group by 1, 2 offset 0
    ) branches where row_key is not null or ${listsAll || !this.#seesUndone}`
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

function listOf(texts: readonly string[]): string {
  return texts.map((one) => postgresLiteral(one)).join()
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
