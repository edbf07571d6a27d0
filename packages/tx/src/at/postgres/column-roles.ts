/**
 * PostgreSQL has no `ON UPDATE CURRENT_TIMESTAMP`, so applications keep an `update_time` by a trigger. This finds such
 * columns in the source of a table's `BEFORE UPDATE` triggers. A column that it does not recognize is compared, so the
 * rollback is refused if both writers have changed it.
 */
import { maskSql } from '../../local/masked-sql.ts'
import { jsonRows, type OwnStatements } from '../../local/postgres/postgres-client.ts'
import type { ColumnRole } from '../merged-row.ts'

interface Column {
  readonly name: string
  readonly isGenerated: boolean
  readonly isTime: boolean
}

interface Trigger {
  /** The body of its function. For a function in C, this is its name. */
  readonly source: string
  /** The columns that it passes to the function, as `moddatetime(update_time)` does. */
  readonly passed: readonly string[]
  /** Whether it fires only for some columns or values. */
  readonly isFiltered: boolean
}

const columnsOf = `
select attname as name, attgenerated <> '' as "isGenerated", typcategory = 'D' as "isTime"
from pg_attribute join pg_type t on t.oid = atttypid
where attrelid = $1::regclass and attnum > 0 and not attisdropped order by attnum`

/** The bits of `tgtype` for ROW, BEFORE and UPDATE. */
const beforeRowUpdate = 1 + 2 + 16

const triggersOf = `
select prosrc as source, tgattr::text <> '' or definition like '%new.%' as "isFiltered", array(
  select attname from pg_attribute
  where attrelid = tgrelid and strpos(split_part(definition, ' EXECUTE ', 2), quote_literal(attname)) > 0
) as passed
from pg_trigger t join pg_proc p on p.oid = tgfoid cross join pg_get_triggerdef(t.oid) definition
where tgrelid = $1::regclass and tgtype & ${beforeRowUpdate} = ${beforeRowUpdate} and tgenabled in ('O', 'A')`

const field = String.raw`new\s*\.\s*(?<name>"+|[\w$\P{ASCII}]+)`
const fields = new RegExp(String.raw`\b${field}`, 'dgiu')
const assignments = [
  String.raw`(?<=;|\b(?:begin|then|else|loop))\s*${field}\s*:?=(?<value>[^;]*)`,
  String.raw`\bselect\b(?<value>[^;]*)\binto\s+(?:strict\s+)?${field}`,
].map((pattern) => new RegExp(pattern, 'dgiu'))
/** Finds a function that tells when or by whom a row is written. */
const writeContext =
  /\b(?:now|(?:clock|statement|transaction|current)_timestamp|localtimestamp|current_(?:date|user|setting)|session_user|moddatetime)\b/i

/** The role of each of a table's columns, in their order. */
export async function columnRolesOf(
  own: OwnStatements,
  table: string,
): Promise<readonly ColumnRole[]> {
  const columns = await jsonRows<Column>(own, columnsOf, [table])
  const triggers = await jsonRows<Trigger>(own, triggersOf, [table])
  const byTrigger = triggers.map((trigger) => rolesUnder(trigger, columns))
  const precedence = ['linked', 'automatic', 'conditional'] as const
  return columns.map(({ isGenerated }, at) =>
    isGenerated
      ? 'automatic'
      : (precedence.find((role) => byTrigger.some((roles) => roles[at] === role)) ?? 'plain'),
  )
}

function rolesUnder(
  { source, passed, isFiltered }: Trigger,
  columns: readonly Column[],
): readonly ColumnRole[] {
  const masked = maskSql(source, 'postgres')
  const find = (pattern: RegExp): readonly { name: string; value: string }[] =>
    Array.from(masked.matchAll(pattern), ({ groups, indices }) => ({
      name: identifierOf(source.slice(...(indices?.groups?.['name'] ?? [0, 0]))),
      value: groups?.['value'] ?? '',
    }))
  const writes = [...assignments.flatMap(find), ...passed.map((name) => ({ name, value: '' }))]
  const valuesOf = ({ name }: Column): readonly string[] =>
    writes.filter((one) => one.name === name).map(({ value }) => value)
  const written = columns.filter((column) => valuesOf(column).length > 0)
  const automatic = written.filter((column) =>
    valuesOf(column).every((value) => isAutomatic(column, value, masked)),
  )
  const linked =
    automatic.length === written.length ? [] : [...find(fields), ...writes].map(({ name }) => name)
  const isConditional = isFiltered || /\b(?:if|case)\b/i.test(masked)
  return columns.map((column) => {
    if (automatic.includes(column)) return isConditional ? 'conditional' : 'automatic'
    return linked.includes(column.name) ? 'linked' : 'plain'
  })
}

/** Whether an assigned value describes the write instead of the row's data: its time, its author or its number. */
function isAutomatic({ name, isTime }: Column, value: string, source: string): boolean {
  if (value.replaceAll(/\s/g, '').toLowerCase() === `old.${name}+1`) return true
  // A time may get to its column through a variable or an argument.
  return !/\b(?:new|old)\b/i.test(value) && writeContext.test(isTime ? source : value)
}

function identifierOf(text: string): string {
  return text.startsWith('"') ? text.slice(1, -1).replaceAll('""', '"') : text.toLowerCase()
}
