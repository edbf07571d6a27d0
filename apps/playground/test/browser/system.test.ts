import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { AxeResults } from 'axe-core'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { builtPage, startServer } from '../../src/server/server.ts'
import { en } from '../../src/texts/en.ts'
import { drawSeldom, findChromium, Playground } from './browser.ts'
import { goLive } from './lab.ts'

describe.skipIf(!findChromium())('the architecture of a composed lab', () => {
  let playground: Playground

  beforeAll(async () => {
    const labFile = join(import.meta.dirname, '../composed-lab.ts')
    const options = { host: '127.0.0.1', port: 0, page: builtPage, live: true, labFile }
    playground = await Playground.on(await startServer(options))
  })

  afterAll(() => playground.end())

  test.each([1440, 390])('opens a group and crashes a node, at %i px', async (width) => {
    const { page, errors } = await playground.open('?view=lab&experiment=composed&at=1000', width)
    onTestFinished(() => page.close())
    await page.getByRole('button', { name: 'Slowest' }).click()
    await page.getByTestId('waterfall').getByRole('link', { name: 'raft' }).waitFor()
    const stack = page.locator('.stack')
    expect(await stack.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0)
    await page.evaluate(
      await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'),
    )
    expect((await page.evaluate<AxeResults>("axe.run('.pictures')")).violations).toEqual([])

    // Until a Tab, Enter is a shortcut of the page.
    await page.keyboard.press('Tab')
    await page.getByRole('button', { name: 'Raft', exact: true }).press('Enter')
    await page.locator('.stage [data-node=r5]').waitFor()
    expect(await page.locator('[data-node]').count()).toBe(5)
    await page.getByTestId('logs').getByText('its term').waitFor({ state: 'attached' })
    await page.keyboard.press('Enter')
    await page.locator('[data-group=raft] button:focus').waitFor()

    await page.locator('[data-node=z1]').click()
    await page.getByRole('menuitem', { name: en.do.crash('z1'), exact: true }).click()
    await page.locator('[data-node=z1][data-status=down]').waitFor()

    // A node's inspector opens only on request. It has no list of faults, but opens the same menu.
    const inspector = page.getByRole('region', { name: en.inspector.title })
    expect(await inspector.getByRole('heading', { name: en.inspector.node }).count()).toBe(0)
    await page.locator('[data-node=z1]').click()
    await page.getByRole('menuitem', { name: en.do.inspect('z1') }).click()
    await inspector.getByRole('button', { name: en.inspector.faults }).click()
    expect(await page.getByText(en.do.restart('z1'), { exact: true }).count()).toBe(1)
    await page.getByRole('menuitem', { name: en.do.restart('z1'), exact: true }).click()
    await page.locator('[data-node=z1][data-status=up]').waitFor()
    expect(errors).toEqual([])
  })

  test('follows the requests of a live cluster', async () => {
    const { page, errors } = await playground.open('?view=lab&experiment=composed')
    onTestFinished(() => page.close())
    // On busy cores, processes take long to start.
    page.setDefaultTimeout(90_000)
    await page.getByTestId('system').waitFor()
    await drawSeldom(page)
    await goLive(page)
    await page.locator('[data-group=zookeeper] [data-role=leader]').first().waitFor()
    await page.getByTestId('waterfall').getByRole('link', { name: 'zookeeper' }).waitFor()
    await page.locator('[data-standing=provisional]').waitFor()
    expect(errors).toEqual([])
  })
})
