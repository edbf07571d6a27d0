import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { drawn, findChromium, Playground } from './browser.ts'

/** The theme of the page, and the one in whose colours the stage is painted. */
async function themes(page: Page): Promise<readonly [page: string | null, stage: string]> {
  await drawn(page)
  // A mixed colour reads `color(srgb 0.9 0.8 0.7)`.
  const fill = await page
    .locator('[data-node="n1"]')
    .evaluate((node) => node.ownerDocument.defaultView?.getComputedStyle(node).backgroundColor)
  const red = Number(/^color\(srgb ([\d.]+)/.exec(fill ?? '')?.[1])
  return [await page.locator('html').getAttribute('data-theme'), red > 0.5 ? 'light' : 'dark']
}

describe.skipIf(!findChromium())('the look', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('changes on the stage at once, whenever it is switched', async () => {
    const { page, errors } = await playground.open('?view=lab&experiment=raft-election')
    await page.locator('[data-node="n1"]').waitFor()
    const switching = page.getByRole('menuitem', { name: /^Use the (dark|light) look$/ })
    const [first] = await themes(page)
    for (let clicks = 1; clicks <= 6; clicks++) {
      await page.getByTestId('page-menu').click()
      await switching.click()
      const wanted = (first === 'dark') === (clicks % 2 === 0) ? 'dark' : 'light'
      expect(await themes(page), `after ${clicks} clicks`).toEqual([wanted, wanted])
    }
    expect(errors).toEqual([])
    await page.close()
  })

  test('a node keeps the focus when the stage gets another size', async () => {
    const { page } = await playground.open('?view=lab&experiment=raft-election')
    const node = page.locator('[data-node="n1"]')
    await node.focus()
    const place = await node.getAttribute('style')
    await page.setViewportSize({ width: 1700, height: 1100 })
    await expect.poll(() => node.getAttribute('style')).not.toBe(place)
    expect(await page.locator('[data-node="n1"]:focus').count()).toBe(1)
    await page.close()
  })
})
