/** The query that tests a table's row images in MySQL or MariaDB. No image leaves the server. */
import { hexLiteral } from '@lockstep/drivers/internal'
import { inBackticks } from '../undecided/tokens.ts'
import type { ChangeQuery } from '../undecided/undo-log.ts'
import { decodeField } from './mysql-images.ts'
import type { MysqlShape } from './mysql-shapes.ts'
import { tracePrefixOf } from './rollback-traces.ts'

/** This overrides the `sql_select_limit` of the connection. */
export const unlimited: string = `limit ${Number.MAX_SAFE_INTEGER}`

/** A table of AT in the database of `shape`. */
export function ownTable({ database }: MysqlShape, name: 'change' | 'branch' | 'undone'): string {
  return `${inBackticks(database)}.lockstep_${name}`
}

/** A condition on markers that selects the traces of a table's rollbacks. */
export function isTraceSince({ name }: MysqlShape, since: string): string {
  return `state = 'rolled-back' and changed >= ${since} and instr(branch, ${tracePrefixOf(hexLiteral(name))}) = 1`
}

/**
 * Selects a `trace`, a `branch` and a `row_key` for each `BranchChanges`. `condition` returns the SQL of the query's
 * test, and is called once for each use of it. `isOther` is a condition on `branch`.
 */
export function changeQuery(
  query: ChangeQuery<MysqlShape>,
  isOther: string,
  condition: () => string,
): string {
  const { shape, images, since, listsAll } = query
  const [changes, relation] = [ownTable(shape, 'change'), hexLiteral(shape.name)]
  const isLatest = `not exists (select 1 from ${changes} later
    where later.relation = ${relation} and later.row_key = record.row_key and later.position > record.position)`
  const pending = `${changes} record where relation = ${relation} and ${isOther}`
  const having = (all: boolean): string => (all ? '' : 'having row_key is not null')
  const selects = [
    `select concat(${tracePrefixOf(relation)}, max(lockstep_position)) as trace, lockstep_branch as branch,
      ${firstMatch(query, images === 'current' ? `${pending} and ${isLatest}` : pending, condition())}
      ${having(listsAll || !shape.seesUndone)}`,
  ]
  if (images === 'current' || !shape.seesMarkers) return selects.join()
  const [markers, undone] = [ownTable(shape, 'branch'), ownTable(shape, 'undone')]
  const lacksImages = `not exists (select 1 from ${undone} where trace = branch)`
  selects.push(`select branch, null, '-' from ${markers}
    where ${isTraceSince(shape, since)} and ${shape.seesUndone ? lacksImages : 'true'}`)
  if (shape.seesUndone) {
    const records = `${markers} straight_join ${undone} on trace = branch where ${isTraceSince(shape, since)}`
    selects.push(
      `select lockstep_branch, null, ${firstMatch(query, records, condition())} ${having(listsAll)}`,
    )
  }
  return selects.join(' union all ')
}

/** The end of a query that finds, for each branch among `records`, the first key whose image passes. */
function firstMatch(
  { shape, test, images }: ChangeQuery<MysqlShape>,
  records: string,
  condition: string,
): string {
  const image = 'if(is_after, image_after, image_before)'
  const sides = `select 1 as is_after ${images === 'all' ? 'union all select 0' : ''}`
  const stored = shape.columns.filter(({ isStored }) => isStored)
  const fields = stored.flatMap((column, at) =>
    test?.columns.has(column) === true && column.isComparable
      ? { name: inBackticks(column.name), ...decodeField(image, at, column.described) }
      : [],
  )
  const hasAll = `length(replace(${image}, ',', ',,')) - length(${image}) = ${stored.length - 1}`
  const fits = fields.length === 0 ? ['true'] : [hasAll, ...fields.map((one) => one.fits)]
  // An image that does not fit the table passes. The limit makes the server store the values in columns: an
  // expression for a time or a bigint would compare differently with a string.
  return `min(case when not lockstep_fits then lockstep_key when ${condition} then lockstep_key end) as row_key
    from (
      select branch as lockstep_branch, position as lockstep_position, row_key as lockstep_key,
        ${fields.map(({ value, name }) => `${value} as ${name},`).join(' ')} ${fits.join(' and ')} as lockstep_fits
      from (${sides}) sides join ${records} and ${image} is not null ${unlimited}
    ) as ${test?.alias ?? 'images'} group by lockstep_branch`
}
