import { describe, expect, test } from 'vitest'
import {
  runsIn,
  type ShippedRun,
  type ShippedTable,
} from '../../apps/playground/src/page/lab/design/shipped-table.ts'
import { expectCurrent, shippedTableOf, stale } from './expect-current.ts'
import { defaultPlan, labsWithTable } from './shipped.ts'

/** The last run of every third cell, which moves on from row to row, and the first row's throughput. */
function sampleOf(table: ShippedTable): readonly ShippedRun[] {
  const columns = table.plan.failures.length
  const ends = table.cells.map((_, place) => table.cells.slice(0, place + 1).flat().length)
  const chosen = ends.filter(
    (_, place) => (Math.floor(place / columns) + (place % columns)) % 3 === 0,
  )
  return runsIn(table).filter((_, index) => chosen.includes(index + 1) || index === ends.at(-1))
}

describe.for(labsWithTable)('the shipped table of $name', (lab) => {
  test('has the rows, columns and settings that the page asks for', () => {
    expect(shippedTableOf(lab).plan, `The shipped table ${stale}`).toEqual(defaultPlan(lab))
  })

  test('has the results that the code gives, in a sample', () =>
    expectCurrent(lab, sampleOf(shippedTableOf(lab))))
})
