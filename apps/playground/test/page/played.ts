import type { Scenario } from '@lockstep/sim'
import { Run } from '../../src/page/run/run.ts'
import { Page } from '../session/page.ts'

/** A complete run as the page holds it, its verdicts, and the session that ran it. */
export async function played(scenario: Scenario, page = new Page()) {
  const judged = await page.run({ type: 'open', scenario })
  if (page.opened === undefined || judged.type === 'refused') throw new Error('not opened')
  const run = new Run(page.opened)
  for (const message of page.messages) {
    if (message.type === 'rows') run.append(message.rows)
    if (message.type === 'summaries') run.summarize(message.changes)
    if (message.type === 'nodes') run.setNodes(message.row, message.nodes, message.next)
    if (message.type === 'history') run.operations = message.operations
  }
  return { page, run, verdicts: judged.verdicts }
}

export type Played = Awaited<ReturnType<typeof played>>
