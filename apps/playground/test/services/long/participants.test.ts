import type { Fault } from '@lockstep/process'
import { type Lab, nodeIds } from '@lockstep/sim'
import { describe, expect, test } from 'vitest'
import { labs } from '../../../src/areas.ts'
import { Page } from '../../session/page.ts'

/** All participants of the lab's own scenario, as reported to the page. */
async function opened(lab: Lab): Promise<{ readonly page: Page; readonly ids: readonly string[] }> {
  const page = new Page()
  // Each fault runs the scenario again, so it has little work.
  const work = { ...lab.scenario.work, operations: 6 }
  await page.run({ type: 'open', scenario: { ...lab.scenario, work, faults: [] } })
  const { nodes = [], clients = [] } = page.opened ?? {}
  return { page, ids: [...nodes, ...clients] }
}

describe.each(labs)('in the lab $name', (lab) => {
  test('a person can crash, pause and cut off every participant', async () => {
    const { page, ids } = await opened(lab)
    expect(ids.length).toBeGreaterThan(nodeIds(lab.scenario.nodes).length)
    for (const [index, node] of ids.entries()) {
      const at = 100_000 * (index + 1)
      for (const what of ['pause', 'crash', 'isolate'] as const) {
        const fault: Fault = { do: what, node }
        expect(await page.run({ type: 'fault', at, fault })).toMatchObject({ type: 'judged' })
        const kind = what === 'isolate' ? 'cut' : what
        expect(page.rows.some((row) => row.kind === kind && row.node === node)).toBe(true)
      }
    }
    await page.end()
  })

  test('somebody who is not there is refused by name, with the names that there are', async () => {
    const { page, ids } = await opened(lab)
    const refused = page.ask({ type: 'fault', at: 0, fault: { do: 'crash', node: 'nobody' } })
    expect(await page.answer(refused)).toMatchObject({
      type: 'refused',
      code: 'unknown-node',
      text: `There is no participant nobody; there are ${ids.join(', ')}.`,
    })
    await page.end()
  })
})
