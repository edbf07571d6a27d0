/** Says for which rows of a table a statement waits, under each choice of `globalLockCheck`. */
import type { SqlDialect } from '@lockstep/drivers'
import { type Condition, duplicatesOf, joined, keyFiltersOf, ownFiltersOf } from './conditions.ts'
import { isRepeatable, isStateless, mentionsIn, type Shapes } from './expressions.ts'
import { isLimited, limitedTest } from './limits.ts'
import { quoteName } from './quote-name.ts'
import type { Source } from './sources.ts'
import type { ChangeQuery, RowTest, Shape } from './undo-log.ts'

/** Rows of one table. */
export interface Dependency extends Pick<ChangeQuery, 'shape' | 'images'> {
  /** Each selects them, the most exact one first. */
  readonly tests: readonly RowTest[]
  /** Whether the statement locks them. Then it blocks the rollback that it waits for. */
  readonly isLocked: boolean
  /**
   * When the statement waits for them. If no test can run, all rows count, except for `ahead`.
   *
   * - `always`: before and after it runs.
   * - `if-none`: afterwards, if it has found no row.
   * - `ahead`: before it runs. Something else finds these rows later, but this wait blocks no rollback.
   * - `if-new`: never, because it skips them. It is repeated if one was locked while it ran.
   */
  readonly when: 'always' | 'if-none' | 'ahead' | 'if-new'
}

/** What is known of a whole statement. */
export interface Analysis {
  readonly dialect: SqlDialect
  readonly shapes: Shapes
  readonly joinedConditions: ReadonlyMap<Source, Condition>
  /** The statement's only source, if that is a table and no view. */
  readonly only: Source | undefined
  /** The tables of a locking read whose rows are checked by the keys that it returns. */
  readonly returned: readonly Source[]
  /** The tables whose globally locked rows the statement is made to skip. */
  readonly filtered: readonly Source[]
  /** Whether it locks rows through a view or a derived table, whose sources only read. */
  readonly locksReadRows: boolean
  readonly callsRoutines: boolean
}

/** The default: every row that matches now, or matched before an undecided change. */
export function byConditions(source: Source, shape: Shape, analysis: Analysis): Dependency[] {
  const { shapes, dialect, only, returned } = analysis
  const { role, skipsLocked = false } = source
  if (isClaim(source, shapes) || (skipsLocked && returned.includes(source))) return []
  const read = readBy(source, shape, analysis)
  if (skipsLocked) return [lockedRows(read, source, analysis)]
  const hasPlainLimit =
    source === only &&
    isLimited(source) &&
    (role === 'changed' || returned.includes(source)) &&
    keyFiltersOf(source, shapes) === undefined &&
    ownFiltersOf(source, shapes).length === source.filters.length
  const limited = hasPlainLimit && limitedTest(wholeTest(source, shapes), source, shapes, dialect)
  return [limited ? { ...read, tests: [limited, ...read.tests] } : read]
}

/**
 * The choice `keys`. Triggers see the rows that a statement changes, and most locking reads return their keys. That
 * leaves the other locking reads, and a statement on one table that finds nothing.
 */
export function byKeys(source: Source, shape: Shape, analysis: Analysis): Dependency[] {
  const { shapes, dialect, only, returned, locksReadRows, callsRoutines } = analysis
  const isTestable =
    source === only && source.filters.every(callsRoutines ? isRepeatable : isStateless)
  const whole = isTestable ? [wholeTest(source, shapes)] : []
  const read = readBy(source, shape, analysis)
  const matching = { ...read, tests: [...whole, ...read.tests] }
  const isUnseen =
    (source.role === 'locked' || locksReadRows) &&
    !returned.includes(source) &&
    !isChangedToo(source, shapes)
  const unseen: Dependency[] = isUnseen ? [lockedRows(matching, source, analysis)] : []
  if (source.skipsLocked === true || isClaim(source, shapes) || !isOnOneTable(shapes)) return unseen
  const reached = whole.flatMap((test) =>
    isLimited(source) ? (limitedTest(test, source, shapes, dialect) ?? []) : test,
  )
  const missed = whole.map((test) => ifNoRowMatches(test, source, shape))
  // The result does not tell whether a `WITH` query or an aggregate has found a row.
  if (source.role === 'changed' && source.within.length > 0) return [matching]
  if (isUnseen) return [...unseen, { ...matching, tests: [...missed, ...matching.tests] }]
  return [
    { ...matching, when: 'if-none', isLocked: read.isLocked && isTestable },
    { shape, when: 'ahead', images: 'current', isLocked: true, tests: reached },
    { shape, when: 'ahead', images: 'all', isLocked: true, tests: missed },
  ]
}

/** The rows that a source's written rows would duplicate, and the number of unique values that these have. */
export function byDuplicates(
  source: Source,
  shape: Shape,
  { shapes, dialect }: Analysis,
  isByKeys: boolean,
): { readonly dependencies: readonly Dependency[]; readonly count: number } {
  const found = duplicatesOf(source, shape, shapes, (name) => quoteName(name, dialect))
  const columns = new Set(shape.columns.filter(({ name }) => shape.keys.flat().includes(name)))
  const on = (some: typeof found, when: Dependency['when']): Dependency[] => {
    const conditions = some.map(({ condition }) => condition)
    const isKnown = conditions.every((one) => one.length > 0)
    const isExact = some.every((one) => one.isExact)
    const condition = joined(conditions, 'or')
    const tests = isKnown ? [{ alias: source.alias, columns, condition, reads: [], isExact }] : []
    return some.length === 0 ? [] : [{ shape, tests, isLocked: isKnown, images: 'all', when }]
  }
  if (!isByKeys) return { dependencies: on(found, 'always'), count: found.length }
  const exact = found.filter(({ isExact }) => isExact)
  const others = found.filter(({ isExact }) => !isExact && isOnOneTable(shapes))
  return { dependencies: [...on(exact, 'always'), ...on(others, 'if-none')], count: found.length }
}

function lockedRows(rows: Dependency, source: Source, { filtered }: Analysis): Dependency {
  return { ...rows, images: 'current', when: filtered.includes(source) ? 'if-new' : 'always' }
}

function readBy(
  source: Source,
  shape: Shape,
  { shapes, joinedConditions, only }: Analysis,
): Dependency {
  const { role, filters } = source
  const own: Condition = { parts: ownFiltersOf(source, shapes), reads: [] }
  const linked = joinedConditions.get(source) ?? own
  const isExact =
    keyFiltersOf(source, shapes) !== undefined ||
    (source === only && !isLimited(source) && own.parts.length === filters.length)
  const tests = (linked.parts.length > own.parts.length ? [linked, own] : [own])
    .filter(({ parts }) => parts.length > 0 || isExact)
    .map(({ parts, reads }) => ({
      ...testOf(parts, source, shapes),
      reads: reads.flatMap((one) => shapes.get(one)?.name ?? []),
      isExact,
    }))
  // A condition that is not understood selects rows which the statement does not lock.
  const isLocked = role !== 'read' && (tests.length > 0 || filters.length === 0)
  return { shape, tests, isLocked, images: 'all', when: 'always' }
}

function wholeTest(source: Source, shapes: Shapes): RowTest {
  return testOf(source.filters, source, shapes)
}

function testOf(parts: Condition['parts'], source: Source, shapes: Shapes): RowTest {
  const mentions = mentionsIn(source.filters.flat(), source, shapes)
  const columns = new Set(mentions.flatMap((one) => (one.source === source ? one.column : [])))
  const condition = parts.length === 0 ? ['true'] : joined(parts, 'and')
  return { alias: source.alias, columns, condition, reads: [], isExact: true }
}

function ifNoRowMatches(test: RowTest, { name, alias }: Source, shape: Shape): RowTest {
  const select = `not exists (select 1 from ${name.join('.')} as ${alias} where `
  const condition = joined([test.condition, [select, ...test.condition, ')']], 'and')
  return { ...test, condition, reads: [shape.name] }
}

function isOnOneTable(shapes: Shapes): boolean {
  const tables = [...shapes.values()].filter(({ definition }) => typeof definition !== 'string')
  return new Set(tables.map(({ name }) => name)).size === 1
}

function sourcesOfSameTable(source: Source, shapes: Shapes): readonly Source[] {
  return [...shapes].flatMap(([one, { name }]) => (name === shapes.get(source)?.name ? one : []))
}

/** Whether the statement changes rows of the same table that it does not name by a key. */
function isChangedToo(source: Source, shapes: Shapes): boolean {
  return sourcesOfSameTable(source, shapes).some((one) => changesWithoutKey(one, shapes))
}

function changesWithoutKey(source: Source, shapes: Shapes): boolean {
  return source.role === 'changed' && keyFiltersOf(source, shapes) === undefined
}

/** Whether it is a part of a job queue's claim: a change of the rows that a subquery with `SKIP LOCKED` takes. */
function isClaim(source: Source, shapes: Shapes): boolean {
  if (source.skipsLocked === true) return isChangedToo(source, shapes)
  return (
    changesWithoutKey(source, shapes) &&
    sourcesOfSameTable(source, shapes).some(({ skipsLocked }) => skipsLocked)
  )
}
