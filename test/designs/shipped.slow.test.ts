import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { performRun } from '../../apps/cli/src/single-runs.ts'
import {
  runsIn,
  type ShippedRun,
  type ShippedTable,
} from '../../apps/playground/src/page/lab/design/shipped-table.ts'
import { defaultPlan, labsWithTable, tableFile } from './shipped.ts'

const stale = 'is stale. Compute it again with `npm run designs`.'
const isLong = process.env['LOCKSTEP_LONG'] === '1'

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
  const read = (): ShippedTable => JSON.parse(readFileSync(tableFile(lab), 'utf8'))

  test('has the rows, columns and settings that the page asks for', () => {
    expect(read().plan, `The shipped table ${stale}`).toEqual(defaultPlan(lab))
  })

  test('has the results that the code gives', {
    timeout: isLong ? 3_600_000 : 120_000,
  }, async () => {
    for (const { scenario, failure, result } of (isLong ? runsIn : sampleOf)(read())) {
      const now = await performRun(
        lab,
        failure === undefined
          ? { type: 'throughput', scenario }
          : { type: 'trial', scenario, failure },
      )
      expect(result, `A run of the shipped table ${stale}`).toEqual(now)
    }
  })
})
