/** Finds the effects of a statement that a rollback does not undo, also in the routines and triggers that it runs. */
import type { SqlDialect } from '@lockstep/drivers'
import { maskSql } from '../masked-sql.ts'
import { harmless } from './expressions.ts'
import { bare } from './tokens.ts'

export interface Effects {
  /** MySQL's user variables that it may assign, and `last_insert_id()` if it uses that. They can be restored. */
  readonly variables: readonly string[]
  /** A function whose effect cannot be undone, such as `get_lock`. */
  readonly lasting: string | undefined
  /** Such a function in a use that seems to leave nothing: a lock that is released again, or a remote query. */
  readonly doubtful: string | undefined
  /** Whether it moves a sequence, other than the generated keys of defaults and triggers. */
  readonly usesSequence: boolean
  /** Whether it may write through a routine of the application, even if it finds no row. */
  readonly callsRoutines: boolean
}

/** SQL that runs as a part of a statement. */
export interface Code {
  readonly statement: string
  /** The definitions of its views, and the defaults of its columns. */
  readonly expressions?: readonly string[]
  readonly triggers?: readonly string[]
}

/** Returns the bodies of the routines with these names. */
export type FindRoutines = (names: readonly string[]) => Promise<readonly string[]>

const callDepthMax = 16
const letter = String.raw`\w$\u0080-\uffff`
const name = `(?<![${letter}"])(?:[${letter}]+|"+)`
const call = new RegExp(
  String.raw`(?=\S)(?:(?<!\binto\s+)${name}(?=\s*\()|(?<=\bcall\s+)${name})`,
  'gi',
)
/** Keywords and built-in functions that are common in writes, and not worth a look at the catalog. */
const notRoutine = /^(?:nextval|conflict|value|set|index|key|over|lateral|materialized)$/
const variable = new RegExp(`(?<!@)@(?:[${letter}.]+|"+)`, 'g')
const callOf = (names: string): RegExp => new RegExp(String.raw`\b(?:${names})(?=\s*\()`, 'i')
/** The functions that take something for a session, and those that give it back. */
const pairs = [
  ['get_lock', 'release_lock|release_all_locks'],
  [String.raw`pg_(?:try_)?advisory_lock\w*`, String.raw`pg_advisory_unlock\w*`],
  [String.raw`dblink_connect\w*`, 'dblink_disconnect'],
].map((pair) => pair.map(callOf))
const remoteQuery = callOf('dblink')
const external = /\b(?:dblink_(?!connect|disconnect)\w+(?=\s*\()|into\s+(?:out|dump)file\b)/i
const sequenceUse = /\b(?:nextval|setval|next\s+value\s+for)\b/i

/** The user variables that a statement names. */
export function findVariables(sql: string, dialect: SqlDialect): readonly string[] {
  const mayHaveAny = dialect === 'mysql' && sql.includes('@')
  return mayHaveAny ? matchesOf(variable, maskSql(sql, dialect), sql) : []
}

/** The effects that a statement's own text shows. */
export function visibleEffects(sql: string, dialect: SqlDialect): Effects {
  // A function's name may be quoted.
  const masked = `${codeIn(sql, dialect)} ${findCalls(sql, dialect).join('() ')}()`
  const assigns = /:=|\binto\s*@|\bcall\b|(?:\bset|,)\s*@[^\s,=]+\s*=/i.test(masked)
  const variables = [
    ...(assigns ? findVariables(sql, dialect) : []),
    ...(/\blast_insert_id\b/i.test(masked) ? ['last_insert_id()'] : []),
  ]
  return {
    variables: dialect === 'mysql' ? variables : [],
    ...lastingEffects(sql, masked, dialect),
    usesSequence: sequenceUse.test(masked),
    callsRoutines: false,
  }
}

function lastingEffects(
  sql: string,
  masked: string,
  dialect: SqlDialect,
): Pick<Effects, 'lasting' | 'doubtful'> {
  const calls = pairs.map((pair) => pair.flatMap((one) => one.exec(masked)?.[0] ?? []))
  const remote = remoteQuery.exec(masked)?.[0]
  const lasting = external.exec(masked)?.[0] ?? calls.find(({ length }) => length === 1)?.[0]
  const isHarmless = remote === undefined || hasOnlyPlainQueries(sql, dialect)
  return {
    lasting: lasting ?? (isHarmless ? undefined : remote),
    doubtful: calls.flat()[0] ?? remote,
  }
}

/** Whether the strings of a statement hold a query, and neither a write nor a call of the application's routines. */
function hasOnlyPlainQueries(sql: string, dialect: SqlDialect): boolean {
  const masked = maskSql(sql, dialect)
  const strings = Array.from(masked.matchAll(/"+/g), ({ 0: { length }, index }) =>
    sql.slice(index, index + length).replaceAll(/'|\$\w*\$/g, ' '),
  ).join('\n')
  const writes = /\b(?:insert|update|delete|merge|call|into)\b/i.test(strings)
  const calls = matchesOf(call, strings, strings)
  return (
    /\bselect\b/i.test(strings) && !writes && calls.every((one) => harmless.has(one.toLowerCase()))
  )
}

/** The effects of a statement and of all that it runs. */
export async function findEffects(
  { statement, expressions = [], triggers = [] }: Code,
  dialect: SqlDialect,
  findRoutines: FindRoutines,
): Promise<Effects> {
  const own = visibleEffects(statement, dialect)
  const called = await calledBy([statement], dialect, findRoutines)
  const implied = await calledBy(expressions, dialect, findRoutines)
  const triggered = await calledBy(triggers, dialect, findRoutines)
  const direct = [own, ...called.map((one) => visibleEffects(one, dialect))]
  const others = [...expressions, ...implied, ...triggers, ...triggered]
  const all = [...direct, ...others.map((one) => visibleEffects(one, dialect))]
  return {
    variables: [...new Set(all.flatMap(({ variables }) => variables))],
    lasting: all.find(({ lasting }) => lasting !== undefined)?.lasting,
    doubtful: all.find(({ doubtful }) => doubtful !== undefined)?.doubtful,
    usesSequence: direct.some(({ usesSequence }) => usesSequence),
    callsRoutines: called.length + implied.length > 0,
  }
}

/** The bodies of the routines that some SQL calls, directly or not. */
export async function calledBy(
  roots: readonly string[],
  dialect: SqlDialect,
  findRoutines: FindRoutines,
): Promise<readonly string[]> {
  const [seen, bodies] = [new Set<string>(), [] as string[]]
  for (let depth = 0, texts = roots; depth < callDepthMax; depth++) {
    const calls = texts.flatMap((sql) => findCalls(sql, dialect))
    const names = [...new Set(calls)].filter(
      (one) => !harmless.has(one) && !notRoutine.test(one) && !seen.has(one),
    )
    if (names.length === 0) break
    for (const one of names) seen.add(one)
    texts = await findRoutines(names)
    bodies.push(...texts)
  }
  return bodies
}

/** The names before a parenthesis, in lower case. */
export function findCalls(sql: string, dialect: SqlDialect): readonly string[] {
  return matchesOf(call, codeIn(sql, dialect), sql).map((one) => bare(one).toLowerCase())
}

/** The masked text. The code of PostgreSQL's `DO` is a string, and so stays as it is. */
function codeIn(sql: string, dialect: SqlDialect): string {
  const masked = maskSql(sql, dialect)
  return dialect === 'postgres' && /^\s*do\b/i.test(masked) ? sql : masked
}

function matchesOf(pattern: RegExp, masked: string, sql: string): readonly string[] {
  const found = Array.from(masked.matchAll(pattern), ({ 0: text, index }) =>
    sql.slice(index, index + text.length),
  )
  return [...new Set(found)]
}
