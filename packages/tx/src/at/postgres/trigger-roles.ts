/**
 * Tells from the source of a table's update triggers which columns a rollback can merge.
 *
 * The triggers have run for the other writer while the row had AT's values. If they read none of the columns that AT
 * has changed, they have done what they would have done without AT. So a column that a trigger reads is unmergeable.
 * A trigger that may reach the row in any other way than by `new.column` and `old.column` makes all columns so.
 */
import { asciiLowercase } from '../../local/ascii-lowercase.ts'
import { maskSql } from '../../local/masked-sql.ts'
import type { ColumnRole } from '../merged-row.ts'

export interface Column {
  readonly name: string
  readonly isGenerated: boolean
  /** Whether it is a timestamp with at least milliseconds, so that two writers set different values. */
  readonly isExactTime: boolean
}

export interface Trigger {
  /** The body of its function in PL/pgSQL. `null` for another language. */
  readonly source: string | null
  /** The bodies of the application's routines that it calls, directly or not. */
  readonly routines: readonly string[]
  /** Its `WHEN` condition, as the server prints it, or empty. */
  readonly when: string
  /** Whether it fires only for `UPDATE OF` some columns. */
  readonly hasColumnList: boolean
  /** Whether it runs before each row's update, and so may assign its columns. */
  readonly isBeforeRow: boolean
}

/** What a trigger does with the column at a position. */
interface Use {
  readonly column: number
  readonly role: ColumnRole
}

/** In normalized code, `new#2` is the column at that position. */
const field = /\b(new|old)\s*\.\s*("+|[\w$\P{ASCII}]+)/giu
const statementStart = String.raw`(?<=(?:;|\b(?:begin|then|else|loop)) ?)`
const assignments = [
  String.raw`${statementStart}new#(?<column>\d+) ?:?= ?(?<value>[^;]*?) ?(?=;)`,
  String.raw`${statementStart}select (?<value>[^;]*) into (?:strict )?new#(?<column>\d+) ?(?=;)`,
].map((pattern) => new RegExp(pattern, 'g'))
const changeTestOf = (one: string, other: string): RegExp =>
  new RegExp(
    String.raw`(?<=(?:^|\(|\b(?:if|elsif|and|or|when)) ?)${one} ?(?:<>|!=|is (?:not )?distinct from) ?${other}(?= ?(?:$|\)|(?:then|and|or)\b))`,
    'g',
  )
/** The other writer has left AT's columns as they were, so these tests would have the same result without AT. */
const columnTest = changeTestOf(String.raw`(?:new|old)#(\d+)`, String.raw`(?:new|old)#\1`)
const wholeRow = String.raw`(?:(?:new|old)(?:\.\*)?|row ?\((?:new|old)\.\*\))`
const rowTest = changeTestOf(wholeRow, wholeRow)
/** Replaces the test that a row has changed at all, which is true of every write that a rollback can see. */
const rowChanged = '<changed>'
/** The condition that `enable` demands. */
const notUndoing = "current_setting('lockstep.undoing'::text, true) IS DISTINCT FROM 'true'::text"
const changing = /\b(?:update|merge|delete|truncate|execute)\b/
const rejecting = /\bassert\b|\braise\b(?! (?:debug|log|info|notice|warning)\b)/
const querying = /\btable\b|(?<!\bdistinct |\bextract ?\( ?\S+ )\bfrom\b/
const clock = String.raw`(?:(?:now|(?:clock|statement|transaction)_timestamp) ?\(\)|(?:current_|local)timestamp)`
const exactTime = new RegExp(
  String.raw`^\(?(?:timezone\("+(?:::text)?, ?)?${clock}(?: at time zone "+)?\)?$`,
)

/** The role of each column, in their order. */
export function rolesUnder(
  triggers: readonly Trigger[],
  columns: readonly Column[],
): readonly ColumnRole[] {
  const all = triggers.map((trigger) => usesOf(trigger, columns))
  if (all.includes(undefined)) return columns.map(() => 'unmergeable')
  return columns.map(({ isGenerated }, at) => {
    const roles = all.flatMap((uses = []) =>
      uses.flatMap((one) => (one.column === at ? one.role : [])),
    )
    if (roles.includes('unmergeable')) return 'unmergeable'
    if (roles.includes('counter')) return roles.length === 1 ? 'counter' : 'unmergeable'
    return isGenerated || roles.includes('automatic') ? 'automatic' : (roles[0] ?? 'plain')
  })
}

/** `undefined` if the trigger's effect on the row is not understood. */
function usesOf(trigger: Trigger, columns: readonly Column[]): readonly Use[] | undefined {
  if (trigger.source === null || /"(?:new|old)"/.test(trigger.source)) return undefined
  const body = normalize(trigger.source, columns)
  const when = normalize(trigger.when.replace(notUndoing, ''), columns)
  const code = [body, ...trigger.routines.map((one) => normalize(one, []))].join(';')
  if (changing.test(code)) return undefined
  // It can only write elsewhere, as an audit log does.
  if (!trigger.isBeforeRow && !rejecting.test(code)) return []
  const usesWholeRow = /(?<!\breturn )\b(?:new|old)\b(?!#)/.test(`${when};${body}`)
  if (querying.test(code) || usesWholeRow) return undefined
  const isUnfiltered =
    !trigger.hasColumnList &&
    when.replaceAll(rowChanged, '').replaceAll(/\band\b|[() ]/g, '') === ''
  const uses: Use[] = []
  let reads = `${when};${body}`
  for (const { 0: text, groups, index } of assignments.flatMap((one) => [...body.matchAll(one)])) {
    const [column, value] = [Number(groups?.['column']), groups?.['value'] ?? '']
    const isAlways = trigger.isBeforeRow && isUnfiltered && isAlwaysReached(body, index)
    const role = isAlways ? roleOfSetting(column, value) : roleOfSometimes(columns[column], value)
    uses.push({ column, role })
    reads = reads.replace(text, () => (role === 'counter' ? '' : value))
  }
  for (const [, column] of reads.matchAll(/#(\d+)/g))
    uses.push({ column: Number(column), role: 'unmergeable' })
  return uses
}

function roleOfSetting(column: number, value: string): ColumnRole {
  return value.replaceAll(' ', '') === `old#${column}+1` ? 'counter' : 'automatic'
}

/** If both writers' triggers may set the same value, the images do not show whether the second one has. */
function roleOfSometimes(column: Column | undefined, value: string): ColumnRole {
  return column?.isExactTime === true && exactTime.test(value) ? 'conditional' : 'unmergeable'
}

/** Whether each update that changes the row gets to this offset of the body. */
function isAlwaysReached(body: string, offset: number): boolean {
  const closedIf = /(?<!\bend )\bif\b(?:(?!\b(?:if|return|exit)\b).)*\bend if\b/g
  const earlier = body
    .slice(0, offset)
    .replaceAll(closedIf, '')
    .replaceAll(new RegExp(String.raw`\bif \(?${rowChanged}\)? ?then\b`, 'g'), '')
  return (
    !/\b(?:if|else|elsif|elseif|case|loop|return|exit)\b/.test(earlier) &&
    !/\bexception when\b/.test(body)
  )
}

/** Lowercase code with single spaces, and without comments, the text of strings, or tests for a change. */
function normalize(source: string, columns: readonly Column[]): string {
  return maskSql(source, 'postgres')
    .replaceAll(field, (all: string, row: string, masked: string, offset: number) => {
      const name = identifierOf(
        source.slice(offset + all.length - masked.length, offset + all.length),
      )
      const at = columns.findIndex((one) => one.name === name)
      // A function that several tables share may name a column that this one lacks.
      return `${row}#${at < 0 ? columns.length : at}`
    })
    .toLowerCase()
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/\(((?:new|old)#\d+)\)::text\b/g, '$1')
    .replaceAll(columnTest, '<tested>')
    .replaceAll(rowTest, (test) => (test.includes(' not ') ? '<tested>' : rowChanged))
}

function identifierOf(text: string): string {
  return text.startsWith('"') ? text.slice(1, -1).replaceAll('""', '"') : asciiLowercase(text)
}
