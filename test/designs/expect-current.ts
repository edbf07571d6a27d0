import { readFileSync } from 'node:fs'
import type { Lab } from '@lockstep/sim'
import { expect } from 'vitest'
import { performRun } from '../../apps/cli/src/single-runs.ts'
import type {
  ShippedRun,
  ShippedTable,
} from '../../apps/playground/src/page/lab/design/shipped-table.ts'
import { tableFile } from './shipped.ts'

export const stale = 'is stale. Compute it again with `npm run designs`.'

export const shippedTableOf = (lab: Lab): ShippedTable =>
  JSON.parse(readFileSync(tableFile(lab), 'utf8'))

export async function expectCurrent(lab: Lab, runs: readonly ShippedRun[]): Promise<void> {
  for (const { scenario, failure, result } of runs) {
    const now = await performRun(
      lab,
      failure === undefined
        ? { type: 'throughput', scenario }
        : { type: 'trial', scenario, failure },
    )
    expect(result, `A run of the shipped table ${stale}`).toEqual(now)
  }
}
