/** Tests row images of MySQL and SQLite, which are lists of literals, in a derived table. */
import { literalsIn } from '../image-literals.ts'
import { inBackticks, textOf } from './tokens.ts'
import type { RowImage, RowTest } from './undo-log.ts'

/**
 * The images that pass a test. One that does not fit the table passes. `select` returns the first column of a
 * query's rows, and `values` are those of the application's statement.
 */
export async function matchingLiterals(
  { shape, alias, columns, condition }: RowTest,
  images: readonly RowImage[],
  values: unknown,
  batchSize: number,
  select: (sql: string, values: readonly unknown[]) => Promise<readonly unknown[]>,
): Promise<readonly RowImage[]> {
  const given: object = Array.isArray(values) ? values : [values]
  const bound: unknown[] = []
  const where = textOf(condition, ({ key = 0 }) => {
    bound.push(Reflect.get(typeof key === 'number' ? given : Object(values), key))
    return '?'
  })
  const stored = shape.columns.filter(({ isStored }) => isStored)
  const passed = new Set<number>()
  const rows = images.flatMap(({ image }, index) => {
    const literals = literalsIn(image, stored.length)
    if (literals === undefined) passed.add(index)
    const fields = stored.flatMap((column, at) => {
      if (!columns.has(column) || !column.isComparable) return []
      return `, ${column.typed?.(literals?.[at] ?? 'null')} as ${inBackticks(column.name)}`
    })
    return literals === undefined ? [] : `select ${index} as lockstep_image${fields.join('')}`
  })
  for (let start = 0; start < rows.length; start += batchSize) {
    const union = rows.slice(start, start + batchSize).join(' union all ')
    const sql = `select lockstep_image from (${union}) as ${alias} where ${where} limit ${batchSize}`
    for (const index of await select(sql, bound)) passed.add(Number(index))
  }
  return images.filter((_, index) => passed.has(index))
}
