/** Computes the tables that the page ships, on all cores: `npm run designs`. */
import { mkdir, writeFile } from 'node:fs/promises'
import { availableParallelism } from 'node:os'
import { dirname } from 'node:path'
import { filledTable } from '../../apps/cli/src/designs/fill.ts'
import { withRunner } from '../../apps/cli/src/runner.ts'
import {
  packTable,
  type ShippedTable,
} from '../../apps/playground/src/page/lab/design/shipped-table.ts'
import { defaultPlan, labsWithTable, tableFile } from './shipped.ts'

/** JSON with a line for each item of a list. */
function textOf(table: ShippedTable): string {
  const fields = Object.entries(table).map(([key, value]) => {
    const lines = Array.isArray(value) && value.map((one) => JSON.stringify(one)).join(',\n')
    return `"${key}": ${lines === false ? JSON.stringify(value) : `[\n${lines}\n]`}`
  })
  return `{\n${fields.join(',\n')}\n}\n`
}

for (const lab of labsWithTable) {
  const options = { lab, source: lab.name, workers: availableParallelism() }
  const table = await withRunner(options, (runner) => filledTable(defaultPlan(lab), runner))
  await mkdir(dirname(tableFile(lab)), { recursive: true })
  await writeFile(tableFile(lab), textOf(packTable(table)))
  for (const { name, is } of table.rows) console.log(`${lab.name} ${name}: ${is}`)
}
