import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { benchClocks, type ClockRow } from '../../../src/ids/clocks.ts'

const figures = join(import.meta.dirname, '../../../../../docs/project/figures-libraries.md')

/** Writes a row as the document does. */
const line = (row: ClockRow): string => `| ${Object.values(row).join(' | ')} |`

test('under a bad clock ours repeat nothing, and the table of figures is what comes out', async () => {
  const rows = await benchClocks()
  const ours = rows.filter(({ generator }) => generator.includes('of ours'))
  expect(ours).toHaveLength(9)
  for (const row of ours) expect(line(row)).not.toContain('twice')
  expect(
    rows.filter((row) => line(row).includes('twice')).map(({ generator }) => generator),
  ).toEqual(['nodejs-snowflake', '@sapphire/snowflake', 'snowyflake', 'simple-flakeid (Yitter)'])
  const lines = readFileSync(figures, 'utf8').split('\n')
  for (const row of rows) expect(lines).toContain(line(row))
})
