import { encodeLink, type Scenario } from '@lockstep/sim'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from './browser.ts'
import { command, traceHash } from './lab.ts'

const raft: Scenario = {
  v: 1,
  lab: 'raft',
  seed: 1,
  nodes: 3,
  work: { script: [], timeoutMs: 1_000 },
  faults: [],
  healMs: 2_000,
  quietMs: 500,
}

async function choose(page: Page, item: string): Promise<void> {
  await page.getByRole('menuitem', { name: item, exact: true }).click()
}

describe.skipIf(!findChromium())('the picture of a simulated cluster', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start(false)
  })

  afterAll(() => playground.end())

  async function open(scenario: Scenario) {
    const opened = await playground.open(`?view=lab&at=1000#${encodeLink(scenario)}`)
    await opened.page.locator('[data-verdict="holds"]').first().waitFor()
    return opened
  }

  test('groups by site, and a site fails by mouse, by keyboard and from the palette', async () => {
    const { page, errors } = await open({
      ...raft,
      sites: { east: [], '<b>西': ['n3'] },
      links: [{ between: ['east', '<b>西'], delayMs: 20, loss: 0.001 }],
    })
    const site = (state: string) => page.getByRole('button', { name: `Site <b>西, ${state}` })
    await page.getByRole('button', { name: 'east ↔ <b>西, 20 ms one way, 0.1 % lost' }).waitFor()
    await site('1 server').click({ button: 'right' })
    await choose(page, 'Kill all servers in <b>西')
    await page.locator('[data-node="n3"][data-status="down"]').waitFor()
    await site('down, 1 server').press('Enter')
    await choose(page, 'Cut off <b>西')
    await site('down, cut off').waitFor()
    await page.getByRole('button', { name: 'Site east, 2 servers' }).waitFor()
    await command(page, 'Restart the servers in <b>西')
    await site('cut off').press('Shift+F10')
    await choose(page, 'Reconnect <b>西')
    await site('1 server').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test("holds a link's messages until they are released", async () => {
    const { page, errors } = await open({ ...raft, nodes: 2 })
    const [top, bottom] = await Promise.all(
      ['n1', 'n2'].map((id) => page.locator(`[data-node="${id}"]`).boundingBox()),
    )
    if (!top || !bottom) throw new Error('a node is missing')
    // The link from n1 down to n2 bends to the left.
    const [x, y] = [top.x + top.width / 2 - 10, (top.y + top.height + bottom.y) / 2]
    await page.mouse.click(x, y, { button: 'right' })
    await choose(page, 'Hold messages n1 → n2')
    await page.getByText('Messages on the link n1 → n2 are held back').first().waitFor()
    await page.mouse.move(x, y + 1)
    await page.locator('.tooltip').getByText('held until released').waitFor()
    await command(page, 'Release messages n1 → n2')
    await page.getByText('The held messages on the link n1 → n2 are released').first().waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('adds and removes nodes at the cursor, and undoes that', async () => {
    const { page, errors } = await open(raft)
    const node = (id: string) => page.locator(`[data-node="${id}"]`)
    await page.getByRole('button', { name: 'Add n4' }).click()
    await page.getByRole('button', { name: 'Add n5' }).waitFor()
    const hash = await traceHash(page)
    await node('n1').click({ button: 'right' })
    await choose(page, 'Remove n1')
    await traceHash(page, hash)
    await page.keyboard.press('End')
    await node('n1').waitFor({ state: 'detached' })
    await node('n4').and(page.locator('[data-status="up"]')).waitFor()
    await page.keyboard.press('Control+z')
    await node('n1').waitFor()
    await page.keyboard.press('Control+z')
    await node('n4').waitFor({ state: 'detached' })
    await page.getByRole('button', { name: 'Add n4' }).waitFor()

    await page.goto(`${playground.url}?experiment=raft-transfer`)
    await page.getByTestId('tab-ring').click()
    await node('n1').waitFor()
    expect(await page.getByTestId('add-node').count()).toBe(0)
    expect(errors).toEqual([])
    await page.close()
  })
})
