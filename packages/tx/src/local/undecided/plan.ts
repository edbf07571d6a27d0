/** Works out on which rows of AT's tables a statement depends, and whether it can be repeated. */
import type { SqlDialect } from '@lockstep/drivers'
import { maskSql } from '../masked-sql.ts'
import { findSelectClauses, findSkippingClauses, type SelectClauses } from '../select-clauses.ts'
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
import { isLimited } from './limits.ts'
import { type Source, sourcesOf } from './sources.ts'
import { splitAt, tokensOf } from './tokens.ts'
import type { LockedTable, SentStatement, Shape } from './undo-log.ts'
import { shapesOf } from './views.ts'

/** A locking query within a statement. */
interface LockingQuery {
  readonly clauses: SelectClauses
  readonly tables: readonly LockedTable[]
}

export interface Plan {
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
  readonly effects: Effects
  /** Set if only its result tells which rows it has locked. */
  readonly returning: LockingQuery | undefined
  /** Its query with `SKIP LOCKED`. */
  readonly skipping: LockingQuery | undefined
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
  { sql, values }: SentStatement,
  catalog: PlanCatalog,
  isByKeys: boolean,
): Promise<Plan | undefined> {
  const { dialect } = catalog
  const statements = splitAt(tokensOf(sql, dialect, values), ';').filter((one) => one.length > 0)
  const sources = statements
    .map((one) => sourcesOf(one))
    .filter((all) => all.some(({ role }) => role !== 'read'))
    .flat()
  const [first] = sources
  if (first === undefined) return undefined
  /** The table or view that each source names. */
  const named = new Map<Source['name'], Shape | undefined>()
  const shapes = await shapesOf(sources, dialect, async (name) =>
    named.set(name, await catalog.shapeOf(name)).get(name),
  )
  const tables = sources.filter(({ name }) => named.get(name)?.isEnabled)
  const reached = [...named.values()].flatMap((one) => one ?? [])
  const effects = await findEffects(codeOf(sql, sources, reached), dialect, catalog.routines)
  const isAlone = statements.length === 1 && sources.length === 1 && shapes.size === 1
  const only = isAlone && first.isOnly === true ? tables[0] : undefined
  const { returned, ...queries } = lockingQueries(sql, tables, { dialect, shapes, only }, isByKeys)
  const joinedConditions = joinedConditionsOf([...shapes.keys()], shapes)
  const analysis = { ...effects, dialect, shapes, joinedConditions, only, returned }
  const { tolerated, ...dependencies } = dependenciesOf(analysis, isByKeys)
  const isDirect = /^(?:select|insert|replace|update|delete)$/.test(statements[0]?.[0]?.word ?? '')
  const general = statements.length > 1 ? 'script' : 'rows'
  const kind = isAlone && isDirect ? kindOf(first, shapes, tolerated) : general
  // A sequence has gaps anyway, but a statement that numbers the rows which it finds would shift them all.
  const numbersRows = effects.usesSequence && kind === general && first.written?.isListed !== true
  const actsWithoutRow =
    effects.callsRoutines ||
    effects.lasting !== undefined ||
    reached.some(({ hasEffects }) => hasEffects)
  return {
    ...dependencies,
    ...queries,
    kind: actsWithoutRow || effects.usesSequence ? general : kind,
    insertedRows: isAlone && first.role === 'inserted' ? first.written?.rows.length : undefined,
    changes: [...shapes].flatMap(([source, { name }]) => (writes(source) ? name : [])),
    mayWrite: effects.callsRoutines || sources.some(writes),
    effects: numbersRows ? { ...effects, lasting: effects.lasting ?? 'nextval' } : effects,
  }
}

function codeOf(statement: string, sources: readonly Source[], reached: readonly Shape[]): Code {
  const inserts = sources.some(({ role }) => role === 'inserted')
  return {
    statement,
    expressions: reached.flatMap(({ definition, defaults = [] }) => [
      definition ?? '',
      ...(inserts ? defaults : []),
    ]),
    triggers: sources.some(writes) ? reached.flatMap(({ triggers = [] }) => triggers) : [],
  }
}

/** `tables` are the sources that name a table of AT, and no view. */
function lockingQueries(
  sql: string,
  tables: readonly Source[],
  { dialect, shapes, only }: Pick<Analysis, 'dialect' | 'shapes' | 'only'>,
  isByKeys: boolean,
): Pick<Plan, 'returning' | 'skipping'> & Pick<Analysis, 'returned'> {
  const locked = tables.filter(
    (one) => one.role === 'locked' && shapes.get(one)?.columns.some(({ isKey }) => isKey),
  )
  const queryOf = (
    sources: readonly Source[],
    find: typeof findSelectClauses,
  ): LockingQuery | undefined => {
    const clauses = sources.length === 0 ? undefined : find(maskSql(sql, dialect))
    if (clauses?.returnsRows !== true) return undefined
    const found = [...shapes].filter(([source]) => sources.includes(source))
    return { clauses, tables: found.map(([{ alias }, shape]) => ({ alias, shape })) }
  }
  const needsKeys = (one: Source): boolean =>
    one.skipsLocked === true ||
    (keyFiltersOf(one, shapes) === undefined && (isByKeys || (one === only && isLimited(one))))
  const outermost = locked.filter((one) => one.within.length === 0 && needsKeys(one))
  const returning = queryOf(outermost, findSelectClauses)
  const skipping = locked.filter(({ skipsLocked }) => skipsLocked)
  return {
    returned: returning === undefined ? [] : outermost,
    returning,
    skipping: queryOf(skipping, findSkippingClauses),
  }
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
