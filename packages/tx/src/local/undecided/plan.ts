/** Works out on which rows of AT's tables a statement depends, and whether it can be repeated. */
import type { SqlDialect } from '@lockstep/drivers'
import { joinedConditionsOf, keyFiltersOf } from './conditions.ts'
import {
  type Analysis,
  byConditions,
  byDuplicates,
  byKeys,
  type Dependency,
} from './dependencies.ts'
import { type Code, type Effects, findEffects, type FindRoutines } from './effects.ts'
import type { Shapes } from './expressions.ts'
import { findLockingQueries, type LockingQueries } from './locking-queries.ts'
import { type Source, sourcesOf } from './sources.ts'
import { isAlike, isSubquery, splitAt, type Tokens, tokensOf } from './tokens.ts'
import type { SentStatement, Shape } from './undo-log.ts'
import { shapesOf } from './views.ts'

export interface Plan extends LockingQueries {
  /**
   * - `row`: it changes the one row with a given key, or has no effect.
   * - `locked-row`: it reads and locks such a row.
   * - `upsert`: it inserts or updates such a row.
   * - `rows`: any other single statement.
   * - `script`: several statements, which may use savepoints.
   */
  readonly kind: 'row' | 'locked-row' | 'upsert' | 'rows' | 'script'
  readonly dependencies: readonly Dependency[]
  /** The rows that could make it fail with a duplicate key. */
  readonly duplicates: readonly Dependency[]
  /** How many rows it lists, if it is an insert that reads no table. */
  readonly insertedRows: number | undefined
  /** The names of the tables that it may change, as far as the catalog has them. */
  readonly changes: readonly string[]
  /** Whether it may change anything, also a temporary table or through a routine. */
  readonly mayWrite: boolean
  /** Whether the catalog leaves it open that it changes a table without transactions. */
  readonly mayWriteOutsideTransaction: boolean
  readonly effects: Effects
}

/** What a plan reads of the database. */
export interface PlanCatalog {
  readonly dialect: SqlDialect
  shapeOf(name: readonly string[]): Promise<Shape | undefined>
  readonly routines: FindRoutines
}

const writes = ({ role }: Source): boolean => role === 'inserted' || role === 'changed'

/** `undefined` for a statement that neither writes nor locks. */
export async function planOf(
  { sql, values, isCursor = false }: SentStatement,
  catalog: PlanCatalog,
  isByKeys: boolean,
): Promise<Plan | undefined> {
  const { dialect } = catalog
  const statements = splitAt(tokensOf(sql, dialect, values), ';').filter((one) => one.length > 0)
  const locksDerived = dialect === 'postgres' && statements.some(locksDerivedTable)
  const sources = statements
    .map((one) => sourcesOf(one))
    .filter((all) => locksDerived || all.some(({ role }) => role !== 'read'))
    .flat()
  const [first] = sources
  if (first === undefined) return undefined
  /** The table or view that each source names. */
  const named = new Map<Source['name'], Shape | undefined>()
  const shapes = await shapesOf(sources, dialect, async (name) =>
    named.set(name, await catalog.shapeOf(name)).get(name),
  )
  const tables = sources.filter((one) => named.get(one.name)?.isEnabled && !one.isRenamed)
  const reached = [...named.values()].flatMap((one) => one ?? [])
  const effects = await findEffects(collectCode(sql, shapes, reached), dialect, catalog.routines)
  const isAlone = statements.length === 1 && sources.length === 1 && shapes.size === 1
  const only = tables.find((one) => one.isOnly && (isAlone || (shapes.size === 1 && writes(one))))
  const { returning, skipping, ...locked } = findLockingQueries(
    sql,
    isCursor ? [] : tables,
    { dialect, shapes, only },
    isByKeys,
  )
  const locksReadRows =
    locksDerived || sources.some((one) => one.role === 'locked' && shapes.get(one)?.definition)
  const joinedConditions = joinedConditionsOf([...shapes.keys()], shapes)
  const analysis = { ...effects, ...locked, dialect, shapes, joinedConditions, only, locksReadRows }
  const { tolerated, ...dependencies } = dependenciesOf(analysis, isByKeys)
  const isDirect = /^(?:select|insert|replace|update|delete)$/.test(statements[0]?.[0]?.word ?? '')
  const general = statements.length > 1 ? 'script' : 'rows'
  // AT cannot check the rows that a read locks through a view.
  const isVisible = first.role !== 'locked' || tables.length > 0
  const kind = isAlone && isDirect && isVisible ? kindOf(first, shapes, tolerated) : general
  const actsWithoutRow =
    effects.callsRoutines ||
    (effects.lasting ?? effects.doubtful) !== undefined ||
    reached.some(({ hasEffects }) => hasEffects)
  return {
    ...dependencies,
    returning,
    skipping,
    kind: actsWithoutRow || effects.usesSequence ? general : kind,
    insertedRows: isAlone && first.role === 'inserted' ? first.written?.rows.length : undefined,
    changes: [...shapes].flatMap(([source, { name }]) => (writes(source) ? name : [])),
    mayWrite: effects.callsRoutines || sources.some(writes),
    mayWriteOutsideTransaction:
      effects.callsRoutines || sources.some((one) => writes(one) && !isUndone(named.get(one.name))),
    effects,
  }
}

/** Whether the server's rollback undoes all that a change of this table does. */
function isUndone(shape: Shape | undefined): boolean {
  return shape?.hasTransactions === true && shape.triggers?.length === 0
}

/** PostgreSQL's locking clause also covers a subquery in FROM. */
function locksDerivedTable(tokens: Tokens): boolean {
  const [, [table] = []] = splitAt(tokens, 'from')
  return table !== undefined && isSubquery(table) && tokens.some(({ word }) => word === 'for')
}

/** The default in `set place = default` counts as a part of the statement. */
function collectCode(sql: string, shapes: Shapes, reached: readonly Shape[]): Code {
  const defaultsFor = (role: Source['role']): readonly string[] =>
    [...shapes].flatMap(([source, { columns }]) =>
      source.role === role
        ? columns.flatMap(({ name, fallback }) =>
            fallback && takesDefault(source, name) ? fallback : [],
          )
        : [],
    )
  return {
    statement: [sql, ...defaultsFor('changed')].join('\n;'),
    expressions: [
      ...reached.flatMap(({ definition }) => definition ?? []),
      ...defaultsFor('inserted'),
    ],
    triggers: [...shapes.keys()].some(writes)
      ? reached.flatMap(({ triggers = [] }) => triggers)
      : [],
  }
}

function takesDefault({ role, written }: Source, column: string): boolean {
  const at = written?.columns?.findIndex((one) => isAlike(one, column)) ?? -1
  return role === 'inserted' || written?.rows[0]?.[at]?.[0]?.word === 'default'
}

/** `tolerated` counts the unique values whose duplicates do not make the statement fail. */
function dependenciesOf(
  analysis: Analysis,
  isByKeys: boolean,
): Pick<Plan, 'dependencies' | 'duplicates'> & { readonly tolerated: number } {
  const [dependencies, duplicates]: [Dependency[], Dependency[]] = [[], []]
  let tolerated = 0
  for (const [source, shape] of analysis.shapes) {
    if (!shape.isEnabled) continue
    if (source.role !== 'inserted')
      dependencies.push(...(isByKeys ? byKeys : byConditions)(source, shape, analysis))
    const found = byDuplicates(source, shape, analysis, isByKeys)
    const fails = source.written?.onDuplicate === 'fail'
    const list = fails ? duplicates : dependencies
    list.push(...found.dependencies)
    if (!fails) tolerated += found.count
  }
  return { dependencies, duplicates, tolerated }
}

function kindOf(source: Source, shapes: Shapes, tolerated: number): Plan['kind'] {
  const { role, written, within, skipsLocked = false } = source
  if (within.length > 0 || skipsLocked) return 'rows'
  if (role === 'inserted') {
    if (tolerated > 1 || written?.isListed !== true || written.rows.length > 1) return 'rows'
    return written.onDuplicate === 'update' ? 'upsert' : 'row'
  }
  if (tolerated > 0 || keyFiltersOf(source, shapes) === undefined) return 'rows'
  return role === 'locked' ? 'locked-row' : 'row'
}
