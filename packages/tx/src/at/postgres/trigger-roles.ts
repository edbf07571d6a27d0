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
    String.raw`(?<=(?:^|\(|\b(?:if|elsif|and|or|when)) ?)${one} ?(?:<>|!=|=|is (?:not )?distinct from) ?${other}(?= ?(?:$|\)|(?:then|and|or)\b))`,
    'g',
  )
/** The other writer has left AT's columns as they were, so these tests would have the same result without AT. */
const columnTest = changeTestOf(String.raw`(?:new|old)#(\d+)`, String.raw`(?:new|old)#\1`)
const wholeRow = String.raw`(?:(?:new|old)(?:\.\*)?|row ?\((?:new|old)\.\*\))`
const rowTest = changeTestOf(wholeRow, wholeRow)
/** Replaces a test that is true of every update that a rollback can see, such as that the row has changed. */
const always = '<always>'
const isEquality = (test: string): boolean => /(?<!!)=| not /.test(test)
/** A branch for inserts, with the word that ends it. */
const insertBranch = /\bif \(?<never>\)? ?then (?:(?!\bif\b).)*?\b(elsif|else|end if)\b/g
/** The condition that `enable` demands. */
const notUndoing = "current_setting('lockstep.undoing'::text, true) IS DISTINCT FROM 'true'::text"
/** In these two cases, an update leaves a time to its writer, as `ON UPDATE CURRENT_TIMESTAMP` does. */
const exceptionsFor = (column: number): RegExp =>
  new RegExp(String.raw`<same ${column}>|pg_trigger_depth ?\(\) ?(?:= ?0|< ?1)\b`, 'g')
const changing = /\b(?:update|merge|truncate|execute)\b/
/** This finds a `DELETE` too. */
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
    if (isGenerated || roles.includes('automatic')) return 'automatic'
    return roles.includes('exact-time') ? 'exact-time' : 'plain'
  })
}

/** `undefined` if the trigger's effect on the row is not understood. */
function usesOf(trigger: Trigger, columns: readonly Column[]): readonly Use[] | undefined {
  if (trigger.source === null || /"(?:new|old)"/.test(trigger.source)) return undefined
  const body = normalize(trigger.source, columns)
  const when = normalize(trigger.when.replace(notUndoing, ''), columns)
  const code = [body, ...trigger.routines.map((one) => normalize(one, []))].join(';')
  const usesWholeRow = /(?<!\breturn )\b(?:new|old)\b(?!#)/.test(`${when};${body}`)
  if (changing.test(code) || querying.test(code) || usesWholeRow) return undefined
  const uses: Use[] = []
  let reads = `${when};${body}`
  for (const { 0: text, groups, index } of assignments.flatMap((one) => [...body.matchAll(one)])) {
    const [column, value] = [Number(groups?.['column']), groups?.['value'] ?? '']
    const isReached = (assume: (code: string) => string): boolean =>
      trigger.isBeforeRow &&
      !trigger.hasColumnList &&
      !/\bexception when\b/.test(body) &&
      isAlwaysTrue(assume(when)) &&
      isAlwaysPassed(assume(body.slice(0, index)))
    const isTime = columns[column]?.isExactTime === true && exactTime.test(value)
    const role = isTime
      ? roleOfTime(isReached((one) => one.replaceAll(exceptionsFor(column), always)))
      : roleOfValue(
          isReached((one) => one),
          column,
          value,
        )
    uses.push({ column, role })
    reads = reads.replace(text, () => (role === 'counter' ? '' : value))
  }
  for (const [, column] of reads.matchAll(/#(\d+)/g))
    uses.push({ column: Number(column), role: 'unmergeable' })
  return uses
}

/** After a trigger that sets it only at some updates, a second new time may be the writer's own data. */
function roleOfTime(isAlwaysSet: boolean): ColumnRole {
  return isAlwaysSet ? 'exact-time' : 'plain'
}

/** If both writers' triggers may set the same value, the images do not show whether the second one has. */
function roleOfValue(isAlwaysSet: boolean, column: number, value: string): ColumnRole {
  if (!isAlwaysSet) return 'unmergeable'
  return value.replaceAll(' ', '') === `old#${column}+1` ? 'counter' : 'automatic'
}

function isAlwaysTrue(condition: string): boolean {
  return condition.replaceAll(always, '').replaceAll(/\band\b|[() ]/g, '') === ''
}

/** Whether each update gets to the end of this beginning of a body. */
function isAlwaysPassed(code: string): boolean {
  const closedIf = /(?<!\bend )\bif\b(?:(?!\b(?:if|return|exit)\b).)*\bend if\b/g
  const open = code
    .replaceAll(closedIf, '')
    .replaceAll(/(?<!\bend )\bif\b(.*?)\bthen\b/g, (all, test: string) =>
      isAlwaysTrue(test) ? '' : all,
    )
  return !/\b(?:if|else|elsif|elseif|case|loop|return|exit)\b/.test(open)
}

/** Lowercase code with single spaces, and without comments, the text of strings, tests for a change, or branches for inserts. */
function normalize(text: string, columns: readonly Column[]): string {
  const source = text
    .replaceAll(/\b(?:tg_op|TG_OP)\s*=\s*'UPDATE'/g, always)
    .replaceAll(/\b(?:tg_op|TG_OP)\s*=\s*'INSERT'/g, '<never>')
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
    .replaceAll(columnTest, (test, at: string) => (isEquality(test) ? `<same ${at}>` : '<tested>'))
    .replaceAll(rowTest, (test) => (isEquality(test) ? '<tested>' : always))
    .replaceAll(insertBranch, (_, end: string) =>
      end === 'elsif' ? 'if' : end === 'else' ? `if ${always} then` : 'null',
    )
}

function identifierOf(text: string): string {
  return text.startsWith('"') ? text.slice(1, -1).replaceAll('""', '"') : asciiLowercase(text)
}
