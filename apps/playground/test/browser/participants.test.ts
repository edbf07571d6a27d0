import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from './browser.ts'
import { traceHash } from './lab.ts'

/** Opens the menu of a participant by a right click, and chooses an item. */
async function choose(page: Page, who: string, item: string): Promise<void> {
  await page.locator(who).click({ button: 'right' })
  await page.getByRole('menuitem', { name: item, exact: true }).click()
}

describe.skipIf(!findChromium())('an area shows its own participants', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('a service crashes and a client stands still by a click, and the legend explains both', async () => {
    const { page, errors } = await playground.open('?experiment=ids-lease-lost-in-a-pause&view=lab')
    await traceHash(page)
    await choose(page, '[data-node="lender"]', 'Crash Lease store: kill its process')
    await page.locator('[data-node="lender"][data-status="down"]').waitFor()
    await choose(page, '[data-client="c1"]', 'Pause Client 1')
    await page.locator('[data-client="c1"][data-status="paused"]').waitFor()
    await choose(page, '[data-client="c1"]', 'Resume Client 1')
    await page.locator('[data-client="c1"][data-status="up"]').waitFor()

    await page.keyboard.press('?')
    const help = page.getByRole('dialog')
    await help.getByText('lease store for worker IDs').waitFor()
    expect(await help.getByText('leader', { exact: true }).count()).toBe(0)
    expect(errors).toEqual([])
    await page.close()
  })
})
