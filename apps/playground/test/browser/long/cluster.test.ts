import { encodeLink, type Scenario } from '@lockstep/sim'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { command } from '../lab.ts'
import { act, drawLine, heal, more, participant } from '../stage.ts'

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
    await site('1 server').click()
    await choose(page, 'Kill all servers in <b>西')
    await page.locator('[data-node="n3"][data-status="down"]').waitFor()
    await site('down, 1 server').press('Enter')
    await choose(page, 'Cut off <b>西')
    await site('down, cut off').waitFor()
    await page.getByRole('button', { name: 'Site east, 2 servers' }).waitFor()
    await command(page, 'Restart the servers in <b>西')
    await site('cut off').press('Enter')
    await choose(page, 'Reconnect <b>西')
    await site('1 server').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('a click offers the actions and moves nothing, and the hint goes with the first action', async () => {
    const { page, errors } = await open(raft)
    const hint = page.getByText('Drag a line to partition')
    const before = await participant(page, 'n2').boundingBox()
    await participant(page, 'n2').click()
    await page.getByRole('menu').waitFor()
    const items = await page.getByRole('menuitem').allTextContents()
    expect(items).toEqual(['Kill', 'Pause', 'Isolate', 'More…'])
    expect(await participant(page, 'n2').boundingBox()).toEqual(before)
    await page.keyboard.press('Escape')
    await hint.waitFor()
    await act(page, 'n2', 'Kill')
    await participant(page, 'n2', 'down').waitFor()
    await hint.waitFor({ state: 'detached' })
    expect(await participant(page, 'n2').boundingBox()).toEqual(before)
    expect(errors).toEqual([])
    await page.close()
  })

  test('X kills and restarts the focused node, and P cuts it off', async () => {
    const { page, errors } = await open(raft)
    await participant(page, 'n3').press('x')
    await participant(page, 'n3', 'down').press('x')
    await participant(page, 'n3', 'up').press('p')
    await page.getByRole('dialog').locator('[autofocus]').press('Enter')
    await page.locator('[data-cut-off=n3] path').waitFor({ state: 'attached' })
    expect(errors).toEqual([])
    await page.close()
  })

  test("a link's partition is one line with Heal, and a drawn line adds another", async () => {
    const groups = [['n1'], ['n2', 'n3']]
    const { page, errors } = await open({
      ...raft,
      faults: [{ do: 'partition', groups, at: 500 }],
      healMs: 60_000,
    })
    const cutOff = () =>
      page.locator('[data-cut-off]').evaluateAll((all) => all.map((one) => one.dataset['cutOff']))
    await expect.poll(cutOff).toEqual(['n1'])
    await drawLine(page, 'n2')
    await expect.poll(cutOff, { timeout: 30_000 }).toHaveLength(2)
    await heal(page)
    await expect.poll(cutOff, { timeout: 30_000 }).toEqual([])
    expect(errors).toEqual([])
    await page.close()
  })

  test("holds a link's messages until they are released", async () => {
    const { page, errors } = await open({ ...raft, nodes: 2 })
    const sentence = page.getByTestId('sentence')
    await more(page, 'n1', 'Link to n2…', 'Hold messages n1 → n2')
    await sentence.getByText('Messages between n1 and n2 are held').waitFor()
    await page.locator('.ring-links .mark').waitFor({ state: 'attached' })
    await command(page, 'Release messages n1 → n2')
    await page.locator('.ring-links .mark').waitFor({ state: 'detached' })
    expect(errors).toEqual([])
    await page.close()
  })

  test('adds and removes nodes at the cursor, and undoes that', async () => {
    const { page, errors } = await open(raft)
    const node = (id: string) => page.locator(`[data-node="${id}"]`)
    await page.getByRole('button', { name: 'Add a node' }).click()
    await page.getByTestId('sentence').getByText('n4 has joined').waitFor()
    await more(page, 'n1', 'Remove n1')
    await node('n1').waitFor({ state: 'detached' })
    await node('n4').and(page.locator('[data-status="up"]')).waitFor()
    await page.keyboard.press('Control+z')
    await node('n1').waitFor()
    await page.keyboard.press('Control+z')
    await node('n4').waitFor({ state: 'detached' })

    await page.goto(`${playground.url}?experiment=raft-transfer`)
    await page.getByTestId('tab-ring').click()
    await node('n1').waitFor()
    expect(await page.getByTestId('add-node').count()).toBe(0)
    expect(errors).toEqual([])
    await page.close()
  })
})
