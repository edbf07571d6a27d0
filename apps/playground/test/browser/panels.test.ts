import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from './browser.ts'

/** The panels of the page, by the names of their buttons, and something that each one contains. */
const panels = [
  { show: 'Show the setup', hide: 'Hide the setup', has: '[data-testid="form"]' },
  { show: 'Show the inspector', hide: 'Hide the inspector', has: '[data-testid="event-list"]' },
] as const

/** Closes a panel, reloads the page, and opens the panel again. */
async function reopens(page: Page, { show, hide, has }: (typeof panels)[number]): Promise<void> {
  const showing = page.getByRole('button', { name: show })
  const hiding = page.getByRole('button', { name: hide })
  const content = page.locator(has)
  await showing.or(hiding).waitFor()
  if (await showing.isVisible()) await showing.click()
  await content.waitFor({ state: 'attached' })
  await hiding.click()
  await content.waitFor({ state: 'detached' })
  await page.reload()
  await showing.click()
  await content.waitFor({ state: 'attached' })
}

/** Folds and unfolds every part of a panel. */
async function refolds(page: Page, panel: string): Promise<void> {
  const folds = page.locator(`${panel} details.fold`)
  for (const fold of await folds.all()) {
    const body = fold.locator(':scope > .fold-body')
    const before = await body.isVisible()
    await fold.locator(':scope > summary').click()
    await body.waitFor({ state: before ? 'hidden' : 'visible' })
    await fold.locator(':scope > summary').click()
    await body.waitFor({ state: before ? 'visible' : 'hidden' })
  }
}

describe.skipIf(!findChromium())('the panels', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test.each([1280, 1024, 768])('close and open again at a width of %d', async (width) => {
    const { page, errors } = await playground.open(
      '?view=workbench&experiment=raft-election',
      width,
    )
    for (const panel of panels) {
      await reopens(page, panel)
      if (panel === panels[0]) await refolds(page, '.rail')
      // In a narrow window an open panel covers others.
      if (width < 1280) await page.getByRole('button', { name: panel.hide }).click()
    }
    const spaceTime = page.getByTestId('space-time')
    await spaceTime.click()
    await page.reload()
    await spaceTime.and(page.locator('[aria-pressed="true"]')).click()
    await spaceTime.and(page.locator('[aria-pressed="false"]')).waitFor()
    expect(errors).toEqual([])
    await page.close()
  })
})
