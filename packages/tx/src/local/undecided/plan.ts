/** Works out on which rows of AT's tables a statement depends. */
import type { SqlDialect } from '@lockstep/drivers'
import {
  type Condition,
  duplicatesOf,
  joined,
  joinedConditionsOf,
  keyFiltersOf,
  ownFiltersOf,
} from './conditions.ts'
import { mentionsIn, type Shapes } from './expressions.ts'
import { type Source, sourcesOf } from './sources.ts'
import { inBackticks, isAlike, splitAt, type Tokens, tokensOf } from './tokens.ts'
import type { RowTest, SentStatement, Shape } from './undo-log.ts'

/** Rows of one table. */
export interface Dependency {
  readonly shape: Shape
  /** Each selects them, the most exact one first. `reads` names the other tables that it needs. Without one, all rows count. */
  readonly tests: readonly (RowTest & { readonly reads: readonly string[] })[]
  /** Whether the statement locks them. Then it blocks the rollback that it waits for. */
  readonly isLocked: boolean
  readonly skipsLocked?: boolean
}

export interface Plan {
  /**
   * - `row`: it changes the one row with a given key, or none.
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
  /** The names of the tables that it may change. */
  readonly changes: readonly string[]
}

type ShapeOf = (name: readonly string[]) => Promise<Shape | undefined>

const viewDepthMax = 8

/** `undefined` for a statement that neither writes nor locks. */
export async function planOf(
  { sql, values }: SentStatement,
  dialect: SqlDialect,
  shapeOf: ShapeOf,
): Promise<Plan | undefined> {
  const statements = splitAt(tokensOf(sql, dialect, values), ';').filter((one) => one.length > 0)
  const sources = statements
    .map((one) => sourcesOf(one))
    .filter((all) => all.some(({ role }) => role !== 'read'))
    .flat()
  const [first] = sources
  if (first === undefined) return undefined
  const shapes = await shapesOf(sources, dialect, shapeOf, 0)
  const quote =
    dialect === 'postgres' ? (name: string) => `"${name.replaceAll('"', '""')}"` : inBackticks
  const conditions = joinedConditionsOf([...shapes.keys()], shapes)
  const [dependencies, duplicates]: [Dependency[], Dependency[]] = [[], []]
  let keys = 0
  for (const [source, shape] of shapes) {
    if (!shape.isEnabled) continue
    if (source.role !== 'inserted' && !isClaim(source, shapes))
      dependencies.push(readBy(source, shape, shapes, conditions.get(source)))
    const found = duplicatesOf(source, shape, shapes, quote)
    if (found.length === 0) continue
    const columns = new Set(shape.columns.filter(({ name }) => shape.keys.flat().includes(name)))
    const test = { shape, alias: source.alias, columns, condition: joined(found, 'or'), reads: [] }
    const isKnown = found.every((one) => one.length > 0)
    const fails = source.written?.onDuplicate === 'fail'
    const list = fails ? duplicates : dependencies
    list.push({ shape, tests: isKnown ? [test] : [], isLocked: isKnown })
    if (!fails) keys += found.length
  }
  const isAlone = statements.length === 1 && sources.length === 1 && shapes.size === 1
  const general = statements.length > 1 ? 'script' : 'rows'
  const isDirect = /^(?:select|insert|replace|update|delete)$/.test(statements[0]?.[0]?.word ?? '')
  return {
    kind: isAlone && isDirect ? kindOf(first, shapes, keys) : general,
    dependencies,
    duplicates,
    insertedRows: isAlone && first.role === 'inserted' ? first.written?.rows.length : undefined,
    changes: [...shapes].flatMap(([{ role }, { name }]) =>
      role === 'inserted' || role === 'changed' ? name : [],
    ),
  }
}

/** Whether it changes the rows that a subquery with `SKIP LOCKED` takes from the same table, as in a job queue. */
function isClaim(source: Source, shapes: Shapes): boolean {
  const table = shapes.get(source)?.name
  return (
    source.role === 'changed' &&
    keyFiltersOf(source, shapes) === undefined &&
    [...shapes].some(([{ skipsLocked }, { name }]) => skipsLocked === true && name === table)
  )
}

/** `keys` counts the unique values whose duplicates the statement tolerates. */
function kindOf(source: Source, shapes: Shapes, keys: number): Plan['kind'] {
  const { role, written, within } = source
  if (within.length > 0 || shapes.get(source)?.hasEffects === true) return 'rows'
  if (role === 'inserted') {
    if (keys > 1 || written?.isListed !== true || written.rows.length > 1) return 'rows'
    return written.onDuplicate === 'update' ? 'upsert' : 'row'
  }
  if (keys > 0 || keyFiltersOf(source, shapes) === undefined) return 'rows'
  return role === 'locked' ? 'locked-row' : 'row'
}

function readBy(
  source: Source,
  shape: Shape,
  shapes: Shapes,
  exact: Condition | undefined,
): Dependency {
  const { alias, role, filters, skipsLocked = false } = source
  const mentions = mentionsIn(filters.flat(), source, shapes)
  const columns = new Set(mentions.flatMap((one) => (one.source === source ? one.column : [])))
  const own: Condition = { parts: ownFiltersOf(source, shapes), reads: [] }
  const tests = (
    exact !== undefined && exact.parts.length > own.parts.length ? [exact, own] : [own]
  )
    .filter(({ parts }) => parts.length > 0)
    .map(({ parts, reads }) => ({
      shape,
      alias,
      columns,
      condition: joined(parts, 'and'),
      reads: reads.flatMap((one) => shapes.get(one)?.name ?? []),
    }))
  // A condition that is not understood selects rows which the statement does not lock.
  const isLocked = role !== 'read' && (tests.length > 0 || filters.length === 0)
  return { shape, tests, isLocked, skipsLocked }
}

/** A view that only selects columns of one table counts as that table. Any other adds the sources of its query. */
async function shapesOf(
  sources: readonly Source[],
  dialect: SqlDialect,
  shapeOf: ShapeOf,
  depth: number,
): Promise<Shapes> {
  const shapes = new Map<Source, Shape>()
  for (const source of sources) {
    const shape = await shapeOf(source.name)
    if (shape === undefined) continue
    shapes.set(source, shape)
    if (typeof shape.definition !== 'string' || depth === viewDepthMax) continue
    const query = tokensOf(shape.definition, dialect, [])
    const inner = await shapesOf(sourcesOf(query), dialect, shapeOf, depth + 1)
    const [base] = inner.values()
    const isPositional = source.role === 'inserted' && source.written?.columns === undefined
    if (base !== undefined && inner.size === 1 && !isPositional && isProjection(query))
      shapes.set(source, base)
    else for (const entry of inner) shapes.set(...entry)
  }
  return shapes
}

function isProjection(query: Tokens): boolean {
  const [head = [], list = [], rest = []] = splitAt(query, 'select', 'from')
  const keepsName = (item: Tokens): boolean =>
    item.length === 1 ||
    (item.length === 3 &&
      item[1]?.word === 'as' &&
      isAlike(item[0]?.parts.at(-1), item[2]?.parts[0]))
  return (
    head.every(({ type }) => type !== 'group') &&
    splitAt(list, ',').every(keepsName) &&
    rest[0]?.type === 'name' &&
    !rest.some(({ word }) => /^(?:limit|fetch|offset|group)$/.test(word))
  )
}
