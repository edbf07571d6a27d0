/**
 * Builds the conditions that select the rows on which a statement depends. A part that is not understood is left
 * out, so a condition may select too many rows, but not too few.
 */
import {
  equatedBy,
  isConstant,
  isRepeatable,
  leavesOf,
  mentionsIn,
  type Shapes,
} from './expressions.ts'
import type { Source } from './sources.ts'
import { type Fragment, isAlike, isSubquery, type Tokens } from './tokens.ts'
import type { Shape } from './undo-log.ts'

/** An insert of more rows is taken to depend on each row of its table. */
const rowsMax = 500
const generating = /^(?:null|uuid|uuid_short|gen_random_uuid|nextval)$/

/** Conditions that must all hold, and the other tables that they read. */
export interface Condition {
  readonly parts: readonly Fragment[]
  readonly reads: readonly Source[]
}

export function joined(parts: readonly Fragment[], operator: 'and' | 'or'): Fragment {
  return parts.flatMap((part, at) => [at === 0 ? '(' : ` ${operator} (`, ...part, ')'])
}

/** The filters that give each column of a unique key a value, so that at most one row matters. */
export function keyFiltersOf(source: Source, shapes: Shapes): readonly Tokens[] | undefined {
  const byColumn = new Map<unknown, Tokens>(
    source.filters.map((one) => [equatedBy(one, source, shapes), one]),
  )
  const key = shapes.get(source)?.keys.find((one) => one.every((name) => byColumn.has(name)))
  return key?.map((name) => byColumn.get(name) ?? [])
}

/** The filters that need nothing but the row, and the lists of values that it is joined with. */
export function ownFiltersOf(source: Source, shapes: Shapes): readonly Fragment[] {
  const own = keyFiltersOf(source, shapes) ?? filtersOver([source], source, shapes).filter(isFlat)
  // What follows the first group is an alias, which may look like a call.
  const lists = (source.lists ?? []).filter((list) =>
    isRepeatable(list.slice(0, list.findIndex(({ type }) => type === 'group') + 1)),
  )
  if (own.length === 0 || lists.length === 0) return own
  const from = lists.flatMap((list) => [', ', ...list]).slice(1)
  return [['exists (select 1 from ', ...from, ' where ', ...joined(own, 'and'), ')']]
}

const isFlat = (filter: Tokens): boolean => !leavesOf(filter).some(isSubquery)

/** The repeatable filters of `source` that name columns of exactly these sources. */
function filtersOver(
  sources: readonly Source[],
  source: Source,
  shapes: Shapes,
): readonly Tokens[] {
  return source.filters.filter((filter) => {
    const mentions = mentionsIn(filter, source, shapes)
    return (
      isRepeatable(filter) &&
      mentions.every((one) => sources.includes(one.source) && one.column.isComparable) &&
      sources.every((one) => mentions.some((mention) => mention.source === one))
    )
  })
}

/**
 * The conditions with joins and subqueries. One may rely on the rows of another table only if that table's own
 * condition does not rely on it in turn: otherwise two rows that were deleted together would hide each other.
 */
export function joinedConditionsOf(
  sources: readonly Source[],
  shapes: Shapes,
): ReadonlyMap<Source, Condition> {
  const found = new Map<Source, Condition>()
  const linksOf = (source: Source): readonly Condition[] =>
    [...found].flatMap(([other, { parts, reads }]) => {
      const links = filtersOver([source, other], source, shapes).filter(isFlat)
      if (links.length === 0) return []
      const from = `exists (select 1 from ${other.name.join('.')} as ${other.alias} where `
      return [
        { parts: [[from, ...joined([...links, ...parts], 'and'), ')']], reads: [other, ...reads] },
      ]
    })
  for (const source of sources) {
    const parts = keyFiltersOf(source, shapes)
    if (parts !== undefined) found.set(source, { parts, reads: [] })
  }
  for (;;) {
    const left = sources.filter((one) => !found.has(one))
    const next =
      left.find((one) => linksOf(one).length > 0) ??
      left.find((one) => ownFiltersOf(one, shapes).length > 0) ??
      left[0]
    if (next === undefined) return found
    const all = [...linksOf(next).slice(0, 1), ...subqueryConditionsOf(next, sources, shapes)]
    found.set(next, {
      parts: [...ownFiltersOf(next, shapes), ...all.flatMap(({ parts }) => parts)],
      reads: all.flatMap(({ reads }) => reads),
    })
  }
}

/** The filters with an uncorrelated subquery. */
function subqueryConditionsOf(
  source: Source,
  sources: readonly Source[],
  shapes: Shapes,
): readonly Condition[] {
  return filtersOver([source], source, shapes).flatMap((filter) => {
    const subqueries = leavesOf(filter).filter(isSubquery)
    const reads = sources.filter(({ within }) => within.some((one) => subqueries.includes(one)))
    const isCorrelated = reads.some((inner) =>
      mentionsIn(inner.filters.flat(), inner, shapes).some((one) => !reads.includes(one.source)),
    )
    return subqueries.length === 0 || isCorrelated ? [] : [{ parts: [filter], reads }]
  })
}

/** Selects the row that a written row would duplicate in one unique key. */
interface Duplicate {
  /** An empty one selects all rows. */
  readonly condition: Fragment
  /** Whether it has each part of the key. */
  readonly isExact: boolean
}

/** The duplicates of each unique key of each written row. */
export function duplicatesOf(
  source: Source,
  shape: Shape,
  shapes: Shapes,
  quote: (name: string) => string,
): readonly Duplicate[] {
  const { columns = shape.columns.map(({ name }) => name), rows = [] } = source.written ?? {}
  const indexOf = (name: string | null): number =>
    columns.findIndex((one) => isAlike(one, name ?? ''))
  const keys = shape.keys.filter((key) =>
    source.role === 'inserted'
      ? !shape.columns.some(
          ({ name, isFresh }) => isFresh && key.includes(name) && indexOf(name) < 0,
        )
      : key.some((name) => name === null || indexOf(name) >= 0),
  )
  const equation = (column: string, value: Tokens): Fragment => {
    const type = shape.columns.find(({ name }) => name === column)?.roundsTo
    return [`${quote(column)} = `, ...(type ? ['cast(', ...value, ` as ${type})`] : value)]
  }
  return (rows.length > rowsMax ? [[]] : rows).flatMap((row) =>
    keys.flatMap((key) => {
      const values = key.map((name) => (row.length === columns.length && row[indexOf(name)]) || [])
      const isNew = ([first]: Tokens, at: number): boolean =>
        first?.word === 'default'
          ? shape.columns.some(({ name, isFresh }) => isFresh && name === key[at])
          : generating.test(first?.word ?? '')
      if (values.some(isNew)) return []
      const equations = values.flatMap((value, at) =>
        isConstant(value, source, shapes) ? [equation(key[at] ?? '', value)] : [],
      )
      return [{ condition: joined(equations, 'and'), isExact: equations.length === key.length }]
    }),
  )
}
