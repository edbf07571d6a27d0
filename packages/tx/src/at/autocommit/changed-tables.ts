/** Finds the tables that a statement may change, and refuses it unless triggers record all of them. */
import type { SqlDialect } from '@lockstep/drivers'
import { TxError } from '../../core/tx-error.ts'
import type { SentStatement } from '../../local/undecided/undo-log.ts'
import { outboxRefusal } from '../outbox-refusal.ts'
import type { Catalog, KnownTable } from './catalog.ts'
import type { Definition, Outline } from './engine.ts'
import { joinedTargetsOf } from './joined-targets.ts'
import { mentions, refuseOtherDatabases, type Target, targetOf } from './statement-reach.ts'

interface Context {
  readonly catalog: Catalog
  readonly dialect: SqlDialect
  readonly warnOnce: (text: string) => void
}

/** What a statement may change, according to the catalog. */
export interface Reach {
  readonly outline: Outline
  readonly tables: readonly KnownTable[]
  /** Whether it names each of them, and goes through no view, routine or cascade. */
  readonly isDirect: boolean
  /** A target that is neither a table nor a view. Unless it is temporary, the server rejects the statement. */
  readonly unknown: string | undefined
}

/**
 * `locked` is the table of a locking read.
 *
 * @throws {TxError} `cannot-undo`.
 */
export async function reachOf(
  statement: SentStatement,
  locked: string | undefined,
  context: Context,
): Promise<Reach> {
  const { sql } = statement
  let reach = await cachedReachOf(sql, locked, context)
  if (reach.unknown !== undefined) {
    context.catalog.clear()
    reach = await cachedReachOf(sql, locked, context)
  }
  for (const table of reach.tables) {
    const { name, isGuarded } = table
    if (!isRecorded(table, statement, reach)) throw new NotEnabledError(name, table)
    if (!isGuarded)
      context.warnOnce(
        `XA, TCC and sagas ignore the global locks of AT on ${name}. Call enable() again`,
      )
  }
  return reach
}

/** The refusal of a change that no trigger would record in full. */
export class NotEnabledError extends TxError {
  /** Whether the table has outdated triggers, which a migration may be about to replace. */
  readonly isMigrating: boolean
  /** Missing if the catalog has no such table. */
  readonly table: string | undefined

  constructor(name: string, table?: KnownTable) {
    const text = `the table ${name} is new or has changed, is not enabled for AT, or this account cannot see its triggers. Call enable(), with this table if you list them`
    super('cannot-undo', text)
    this.table = table?.name
    this.isMigrating = table?.triggers.some((one) => /^lockstep_(?!guard_)/.test(one)) === true
  }
}

/** A statement that knows nothing of a new column goes on working with the old triggers. */
function isRecorded(
  { unrecorded, automaticColumns = [] }: KnownTable,
  { sql, values }: SentStatement,
  { isDirect }: Reach,
): boolean {
  if (unrecorded === undefined) return false
  if (unrecorded.length === 0) return true
  // `mysql2` takes the names of columns from `??`, and from the keys of an object.
  const hidesNames =
    sql.includes('??') ||
    [values]
      .flat()
      .some(
        (one) =>
          typeof one === 'object' &&
          one !== null &&
          !(one instanceof Date) &&
          !ArrayBuffer.isView(one),
      )
  const isChanged = (name: string): boolean =>
    automaticColumns.includes(name) || mentions(sql, '', { database: '', name })
  return isDirect && !hidesNames && !unrecorded.some(isChanged)
}

async function cachedReachOf(
  sql: string,
  locked: string | undefined,
  { catalog, dialect, warnOnce }: Context,
): Promise<Reach> {
  const outline = await catalog.outline()
  const { names } = outline
  const namesOf = (all: readonly Target[]): string[] => all.map(({ table }) => names.key(table))
  let joined = joinedTargetsOf(sql, dialect, { names, tables: [] })
  // Only the columns tell which of several tables an unqualified assignment changes.
  if (new Set(joined.map(({ database, table }) => `${database}.${table}`)).size > 1) {
    const tables = await catalog.tables(namesOf(joined), names)
    joined = joinedTargetsOf(sql, dialect, { names, tables })
  }
  const first = [targetOf(sql, dialect) ?? []].flat()
  refuseOtherDatabases(sql, [...first, ...joined], outline, warnOnce)
  const targets = namesOf([...first, ...joined])
  if (targets.includes('lockstep_outbox')) throw outboxRefusal()
  const reached = [...targets, ...indirectTargets(sql, targets, outline)]
  const tables = await catalog.tables(locked === undefined ? reached : [locked, ...reached], names)
  const known = new Set([...tables, ...outline.definitions].map(({ name }) => names.key(name)))
  // The first name in a multi-table DELETE may be an alias.
  const unknown = targets.some((one) => known.has(one)) ? undefined : targets[0]
  return { outline, tables, unknown, isDirect: reached.length === targets.length }
}

/** The tables behind a statement's views, routines and cascades. A definition may change whatever it names. */
function indirectTargets(
  sql: string,
  targets: readonly string[],
  { definitions, tableNames, names: { database, key } }: Outline,
): readonly string[] {
  const isNamed = (text: string, name: string): boolean =>
    mentions(text, database, { database, name })
  const withNested = (roots: readonly Definition[]): readonly Definition[] => {
    const found = new Set(roots)
    // A loop over a set also visits what is added during it.
    for (const { text = '' } of found)
      for (const one of definitions) if (isNamed(text, one.name)) found.add(one)
    return [...found]
  }
  const used = definitions.some(({ writes }) => writes)
    ? withNested(definitions.filter(({ name }) => isNamed(sql, name)))
    : []
  const writers = withNested([
    ...used.filter(({ writes }) => writes),
    ...definitions.filter(({ name }) => targets.includes(key(name))),
  ])
  return tableNames.filter((name) =>
    writers.some(({ text }) =>
      text === undefined ? !name.startsWith('lockstep_') : isNamed(text, name),
    ),
  )
}
