/**
 * An undo record names its table by the OID, so it follows a renamed table. A copy-and-swap migration gives the name
 * to a copy, which has the undecided changes too. The copy then needs undo records of its own, which are also its
 * global locks. To notice the swap, `enable` stores each table's name as the comment of its trigger.
 */
import { postgresLiteral, type SqlDriver } from '@lockstep/drivers'
import { TxError } from '../../core/tx-error.ts'
import { jsonRows, type OwnStatements } from '../../local/postgres/postgres-client.ts'
import { imageSettings, triggerName } from './schema.ts'

/** An enabled table, and the other table that has its name now. Both names are quoted. */
interface Swap {
  readonly former: string
  readonly current: string
}

/** What decides whether one table's undo records fit another. Names are quoted. */
interface Shape {
  readonly columns: readonly string[]
  readonly key: readonly string[]
  /** The category of each key column's type. */
  readonly keyTypes: string | null
  readonly isPartitioned: boolean
}

/** The SQLSTATE for a missing trigger. */
const undefinedObject = '42704'
const notePrefix = 'Enabled as '
const note = "obj_description(t.oid, 'pg_trigger')"

/** `condition` may use the trigger `t` and its `note`. It comes first, because a name in a foreign schema is an error. */
const swapsWhere = (condition: string): string => `
select lockstep.full_name(tgrelid) as former, lockstep.full_name(c.oid) as current from (
  select tgrelid, to_regclass(substr(note, ${notePrefix.length + 1})) as named
  from pg_trigger t cross join ${note} note
  where tgname = '${triggerName}' and starts_with(note, '${notePrefix}') and ${condition} offset 0
) enabled join pg_class c on c.oid = named where c.oid <> tgrelid and relkind in ('r', 'p')`

const swapsOfBranch = swapsWhere(`tgrelid = any (array(
  select unnest(array[relation, pg_partition_root(relation)])::oid
  from (select distinct relation from lockstep.change where branch = $1) changed))`)

const swapsOfTables = swapsWhere(`exists (select from json_array_elements_text($1::json) name
  where note = '${notePrefix}' || name or tgrelid = name::regclass)`)

const shapeOf = `
select key, relkind = 'p' as "isPartitioned", array(
  select quote_ident(attname) from pg_attribute where attrelid = c.oid and attnum > 0 and not attisdropped order by attnum
) as columns, (
  select string_agg(typcategory::text, '' order by attname) from pg_attribute join pg_type t on t.oid = atttypid
  where attrelid = c.oid and quote_ident(attname) = any (key)
) as "keyTypes"
from pg_class c cross join lockstep.key_of(c.oid) key where c.oid = $1::regclass`

/**
 * Gives the copies of a branch's tables their undo records, within its rollback.
 *
 * @throws {TxError} `cannot-undo` if the records do not fit a copy, unless it `skipsMisfits`.
 */
export async function followSwapsOfBranch(
  own: OwnStatements,
  branch: string,
  skipsMisfits: boolean,
): Promise<void> {
  for (const swap of await jsonRows<Swap>(own, swapsOfBranch, [branch]))
    if (!(await copyRecords(own, swap, [branch])) && !skipsMisfits) throw misfit(swap, branch)
}

/**
 * Gives those of the tables that are copies the undo records of all undecided branches.
 *
 * @throws {TxError} `cannot-undo` if the records do not fit a copy.
 */
export async function followSwapsOfTables(
  driver: SqlDriver,
  tables: readonly string[],
): Promise<void> {
  const pending = `select distinct branch from lockstep.change
    where $1::regclass in (relation, pg_partition_root(relation)) order by branch`
  for (const swap of await jsonRows<Swap>(driver, swapsOfTables, [JSON.stringify(tables)])) {
    const branches = (await driver.query(pending, [swap.former])).rows.map(({ branch }) =>
      String(branch),
    )
    const [first] = branches
    if (first !== undefined && !(await copyRecords(driver, swap, branches)))
      throw misfit(swap, first)
    await setNote(driver, swap.former, '')
  }
}

/** Stores the names of enabled tables. A role that does not own a table does without. */
export async function storeNames(driver: SqlDriver, tables: readonly string[]): Promise<void> {
  const outdated = `select name from json_array_elements_text($1::json) name
    join pg_trigger t on tgrelid = name::regclass and tgname = '${triggerName}'
    join pg_class c on c.oid = tgrelid and pg_has_role(relowner, 'usage')
    where ${note} is distinct from '${notePrefix}' || name`
  for (const { name } of (await driver.query(outdated, [JSON.stringify(tables)])).rows)
    await setNote(driver, String(name), notePrefix + String(name))
}

/** An empty text removes the comment. Another process may have disabled the table just now. */
async function setNote(driver: SqlDriver, table: string, text: string): Promise<void> {
  try {
    await driver.create(`comment on trigger ${triggerName} on ${table} is ${postgresLiteral(text)}`)
  } catch (error) {
    if (Reflect.get(Object(error), 'code') !== undefinedObject) throw error
  }
}

/** Returns false if the new table needs the records, and they do not fit it. */
async function copyRecords(
  own: OwnStatements,
  swap: Swap,
  branches: readonly string[],
): Promise<boolean> {
  const [former] = await jsonRows<Shape>(own, shapeOf, [swap.former])
  const [current] = await jsonRows<Shape>(own, shapeOf, [swap.current])
  if (former === undefined || current === undefined) return false
  if (former.key.join() !== current.key.join() || former.keyTypes !== current.keyTypes) return false
  // A table that has none of the old rows is no copy, but a fresh start, as when a log is rotated.
  const { rows } = await own.query(`select 1 where not exists (select from ${swap.former})
    or exists (select from ${swap.former} a join ${swap.current} b using (${former.key.join()}))`)
  if (rows.length === 0) return true
  const columns = sharedColumns(former, current)
  if (columns === undefined || former.isPartitioned || current.isPartitioned) return false
  for (const branch of branches) await own.query(copyText(swap, columns, postgresLiteral(branch)))
  return true
}

/**
 * The columns that both tables have, in the new order. New ones must come last, where a rollback expects them. A
 * missing column beside a new one may have been renamed, so that does not fit either.
 */
function sharedColumns(former: Shape, { columns }: Shape): readonly string[] | undefined {
  const shared = columns.filter((name) => former.columns.includes(name))
  const mayBeRenamed = shared.length < Math.min(columns.length, former.columns.length)
  return !mayBeRenamed && shared.every((name, at) => columns[at] === name) ? shared : undefined
}

/** Statements for one transaction. The lock keeps out the branch's decision, and other processes that do the same. */
function copyText({ former, current }: Swap, columns: readonly string[], branch: string): string {
  const [from, to] = [former, current].map((name) => `${postgresLiteral(name)}::regclass`)
  const converted = (image: string): string =>
    `(select row(${columns.map((name) => `r.${name}`).join()})::text
      from unnest(array[c.${image}::${former}]) r where c.${image} is not null)`
  return `${imageSettings.map((one) => `set local ${one};`).join(' ')}
update lockstep.branch set undone_at = undone_at where id = ${branch};
insert into lockstep.change (branch, relation, key, before, after)
select branch, ${to}, key, ${converted('before')}, ${converted('after')} from lockstep.change c
where branch = ${branch} and relation = ${from}
  and not exists (select from lockstep.change where branch = ${branch} and relation = ${to})
order by position`
}

function misfit({ former, current }: Swap, branch: string): TxError {
  const text = `${current} has replaced ${former}, whose undo records do not fit it. Swap the tables back until the branch has ended, or call resolve('${branch}', 'keep') to leave the new table's rows as they are`
  return new TxError('cannot-undo', text)
}
