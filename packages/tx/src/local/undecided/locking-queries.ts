/** Finds the locking queries of a statement that the check rewrites. */
import { maskSql } from '../masked-sql.ts'
import { findSelectClauses, findSkippingQueries, type SelectClauses } from '../select-clauses.ts'
import { keyFiltersOf } from './conditions.ts'
import type { Analysis } from './dependencies.ts'
import { isLimited } from './limits.ts'
import { type Source, sourcesOf } from './sources.ts'
import { tokensOf } from './tokens.ts'
import type { LockedTable } from './undo-log.ts'

export interface LockingQueries {
  /** The tables of a read whose result alone tells which rows it has locked. */
  readonly returning: readonly LockedTable[]
  /** The queries with `SKIP LOCKED`. */
  readonly skipping: readonly {
    readonly clauses: SelectClauses
    readonly tables: readonly LockedTable[]
  }[]
}

/** `tables` are the sources that name a table of AT, and no view. */
export function findLockingQueries(
  sql: string,
  tables: readonly Source[],
  { dialect, shapes, only }: Pick<Analysis, 'dialect' | 'shapes' | 'only'>,
  isByKeys: boolean,
): LockingQueries & Pick<Analysis, 'returned' | 'filtered'> {
  const locked = tables.filter(
    (one) => one.role === 'locked' && shapes.get(one)?.columns.some(({ isKey }) => isKey),
  )
  const masked = locked.length === 0 ? '' : maskSql(sql, dialect)
  const tablesOf = (sources: readonly Source[]): readonly LockedTable[] =>
    [...shapes].flatMap(([one, shape]) =>
      sources.includes(one) ? { alias: one.alias, shape } : [],
    )
  const needsKeys = (one: Source): boolean =>
    one.skipsLocked === true ||
    (keyFiltersOf(one, shapes) === undefined && (isByKeys || (one === only && isLimited(one))))
  const returnsRows = findSelectClauses(masked)?.returnsRows === true
  const returned = locked.filter((one) => returnsRows && isOutermost(one) && needsKeys(one))
  const skipping = findSkippingQueries(masked).flatMap(({ start, end, clauses }) => {
    const own = sourcesOf(tokensOf(sql.slice(start, end), dialect, [])).filter(isOutermost)
    const sources = locked.filter((one) =>
      start === 0
        ? isOutermost(one)
        : one.skipsLocked === true && own.some((other) => mentionOf(other) === mentionOf(one)),
    )
    return sources.length === 0 ? [] : { clauses, sources, tables: tablesOf(sources) }
  })
  // MySQL's other modes learn which rows to leave out only from those that a read returns.
  const filtered = dialect === 'mysql' ? [] : skipping.flatMap(({ sources }) => sources)
  return { returned, returning: tablesOf(returned), skipping, filtered }
}

const isOutermost = ({ within }: Source): boolean => within.length === 0
const mentionOf = ({ name, alias }: Source): string => `${name.join('.')} ${alias}`
