/**
 * Narrows a test to the rows that a `LIMIT` reaches. The server finds the last of them in the table, and an image
 * that sorts after it cannot matter. The primary key breaks ties.
 */
import type { SqlDialect } from '@lockstep/drivers'
import { joined } from './conditions.ts'
import { isRepeatable, mentionsIn, type Shapes } from './expressions.ts'
import { quoteName } from './quote-name.ts'
import type { Source } from './sources.ts'
import { type Fragment, isAlike, splitAt, type Tokens, tokensOf } from './tokens.ts'
import type { Limit, RowTest } from './undo-log.ts'

interface SortKey<Value extends Fragment = Fragment> {
  readonly value: Value
  /** Such as `desc nulls last`. */
  readonly direction: Tokens
}

/** Whether the source's query has `LIMIT` or `FETCH FIRST`. */
export function isLimited({ clauses }: Source): boolean {
  return clauses.has('limit') || clauses.has('fetch')
}

/** `test` must have the whole `WHERE` clause. `undefined` if the order or the count cannot be tested. */
export function limitedTest(
  test: RowTest,
  source: Source,
  shapes: Shapes,
  dialect: SqlDialect,
): RowTest | undefined {
  const [counts, order] = [countsOf(source, dialect), sortKeysOf(source)]
  const sorted = order.map(({ value }) => mentionsIn(value, source, shapes))
  const columns = sorted.flat().map(({ column }) => column)
  const isTestable =
    order.every(({ value }, at) => isRepeatable(value) && sorted[at]?.length !== 0) &&
    columns.every(({ isComparable, isEnum = false }) => isComparable && !isEnum)
  if (counts === undefined || !isTestable) return undefined
  const primary = shapes.get(source)?.columns.filter(({ isKey, isEnum }) => isKey && !isEnum) ?? []
  const direction = order.at(-1)?.direction.filter(({ word }) => word === 'desc') ?? []
  const keys = [
    ...order,
    ...primary.map(({ name }) => ({ value: [quoteName(name, dialect)], direction })),
  ]
  const limit: Limit = {
    counts,
    isAmongFirst: (count) => notExists(rowAt(count, keys, test, source), keys, dialect),
  }
  const all = new Set([...test.columns, ...columns, ...primary])
  return { ...test, columns: all, limit, isExact: true }
}

function countsOf({ clauses }: Source, dialect: SqlDialect): Tokens | undefined {
  const operands = (word: string): Tokens =>
    (clauses.get(word) ?? []).filter((one) => !/^(?:,|first|next|rows?|only)$/.test(one.word))
  const isOneRow = clauses.has('fetch') && operands('fetch').length === 0
  const counts = ['limit', 'offset', 'fetch'].flatMap(operands)
  if (!counts.every(({ type }) => type === 'literal' || type === 'parameter')) return undefined
  return isOneRow ? [...counts, ...tokensOf('1', dialect, [])] : counts
}

function sortKeysOf({ clauses }: Source): readonly SortKey<Tokens>[] {
  const order = clauses.get('order')
  if (order === undefined) return []
  const selected = splitAt(clauses.get('select') ?? [], ',')
  return splitAt(order.slice(1), ',').map((item) => {
    const [value = []] = splitAt(item, 'asc', 'desc', 'nulls')
    return { value: selectedAs(value, selected) ?? value, direction: item.slice(value.length) }
  })
}

/** The selected expression for which a position or an alias stands. */
function selectedAs([token, more]: Tokens, selected: readonly Tokens[]): Tokens | undefined {
  if (token?.parts.length !== 1 || more !== undefined) return undefined
  const [text] = token.parts
  if (token.type === 'literal') {
    const hasStar = selected.some((item) => item.at(-1)?.word === '*')
    return hasStar ? undefined : splitAt(selected[Number(text) - 1] ?? [], 'as')[0]
  }
  const named = selected.find(
    (item) =>
      (item.at(-2)?.type ?? 'symbol') !== 'symbol' && isAlike(item.at(-1)?.parts.join('.'), text),
  )
  return named && splitAt(named.slice(0, -1), 'as')[0]
}

/** A query for the sort keys of the matching row at a position, which starts at 1. */
function rowAt(
  position: number,
  keys: readonly SortKey[],
  { condition, alias }: RowTest,
  { name }: Source,
): Fragment {
  return [
    'select ',
    ...keys.flatMap(({ value }, at) => [', ', ...value, ` as lockstep_sort${at}`]).slice(1),
    ` from ${name.join('.')} as ${alias} where `,
    ...condition,
    ' order by ',
    ...keys.flatMap(({ direction }, at) => [', ', `${at + 1} `, ...direction]).slice(1),
    ` limit 1 offset ${position - 1}`,
  ]
}

/** A condition that the row of `query` is missing, or does not sort before the image. */
function notExists(query: Fragment, keys: readonly SortKey[], dialect: SqlDialect): Fragment {
  const compared = (value: Fragment, at: number, operator: string, nulls: string[]): Fragment => [
    `lockstep_sort${at} ${operator} (`,
    ...value,
    `) or lockstep_sort${at} is ${nulls[0]} and (`,
    ...value,
    `) is ${nulls[1]}`,
  ]
  const ties = keys.map(({ value }, at) => compared(value, at, '=', ['null', 'null']))
  const sortsBefore = keys.map(({ value, direction }, at) => {
    const has = (word: string): boolean => direction.some((one) => one.word === word)
    const hasNullsFirst = has('nulls') ? has('first') : has('desc') === (dialect === 'postgres')
    const nulls = hasNullsFirst ? ['null', 'not null'] : ['not null', 'null']
    return joined(
      [...ties.slice(0, at), compared(value, at, has('desc') ? '>' : '<', nulls)],
      'and',
    )
  })
  // PostgreSQL would run a derived table again for each image.
  const select =
    dialect === 'postgres'
      ? ['with lockstep_last as materialized (', ...query, ') select 1 from lockstep_last']
      : ['select 1 from (', ...query, ') lockstep_last']
  return ['not exists (', ...select, ' where ', ...joined(sortsBefore, 'or'), ')']
}
