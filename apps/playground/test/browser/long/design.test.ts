import { encodeLink, run, shortScenario, withFailure } from '@lockstep/sim'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { labNamed } from '../../../src/areas.ts'
import { findChromium, Playground } from '../browser.ts'
import { choose, open, openTool, traceHash, unfold, verdict } from '../lab.ts'
import { serveStatic } from '../static-host.ts'

const chosen = (page: Page, part: string) =>
  page.locator(`[data-choice=${part}] select`).inputValue()

describe.skipIf(!findChromium())('the shop, on a static host,', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.on(await serveStatic())
  })

  afterAll(() => playground.end())

  test('starts with a naive design, and shows Java only while the parts are those of a named one', async () => {
    const { page, errors } = await playground.open('')
    await page.getByTestId('way-shop').click()
    expect(await verdict(page, 'violated').innerText()).toContain('Oversold')
    await open(page, 'setup')
    await openTool(page, 'pictures')
    await page.getByTestId('tab-code').click()
    await page.getByRole('button', { name: 'Next design' }).click()
    await page.getByTestId('code').locator('[data-token=keyword]:text-is("synchronized")').waitFor()
    await page.getByText('--design synchronized').waitFor()

    await choose(page, 'stock', 'conditional')
    await verdict(page, 'holds').waitFor()
    expect(await chosen(page, 'design')).toBe('')
    await page.getByText('This design has no Java method.').waitFor()
    expect(await page.getByRole('option', { name: /\.java$/ }).count()).toBe(0)
    await page.getByRole('button', { name: 'Previous design' }).click()
    await page.getByText('--design check-then-decrement').waitFor()
    // This design has the most beans, whose classes the minifier renames.
    await choose(page, 'design', 'lua-stream')
    await verdict(page, 'holds').waitFor()
    // The code has the stage's place, until Analyse is closed.
    await page.getByTestId('analyse').click()
    await page.getByTestId('lab-picture').waitFor()
    await openTool(page, 'pictures')
    await page.getByTestId('verdict').click()
    await page.locator('.verdict-panel').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('runs every package under a fault to the very trace that Node has', async () => {
    const shop = labNamed('shop')
    const scenario = withFailure(shop, shortScenario(shop), 'leader')
    const { page, errors } = await playground.open(`?view=lab#${encodeLink(scenario)}`)
    const expected = await run(shop, scenario)
    expect(await traceHash(page)).toBe(expected.traceHash)
    expect(errors).toEqual([])
    await page.close()
  })

  test('shows a design’s own mistake, and its repair holds under the same failure', async () => {
    const { page, errors } = await playground.open('?view=lab&lab=shop')
    await traceHash(page)
    await choose(page, 'design', 'redis-lock')
    await page.getByTestId('break-it').click()
    const outcome = page.getByTestId('search-outcome')
    await outcome.getByText('outlasted the TTL').waitFor()
    await verdict(page, 'violated').waitFor()
    await outcome.getByRole('button', { name: 'Conditional update' }).click()
    await verdict(page, 'holds').waitFor()
    expect([await chosen(page, 'design'), await chosen(page, 'failure')]).toEqual([
      'conditional-update',
      'pause',
    ])
    expect(errors).toEqual([])
    await page.close()
  })

  test('has its table without a run, opens a cell at the harm, and runs only what is new', async () => {
    const { page, errors } = await playground.open('?view=lab&lab=shop')
    await traceHash(page)
    let workers = 0
    page.on('worker', () => workers++)
    const table = (state: string) => page.locator(`[data-testid=designs][data-state=${state}]`)
    await openTool(page, 'designs')
    const row = table('complete').getByRole('row', { name: /^Redis lock/ })
    await row.locator('.own').getByText('oversold').click()
    await expect.poll(() => chosen(page, 'design')).toBe('redis-lock')
    await openTool(page, 'pictures')
    await page.locator('[data-standing=violated]').first().waitFor()
    await page.getByTestId('waterfall').getByText('unfinished').waitFor()
    await openTool(page, 'designs')
    await table('complete').getByText('Then, one order for each buyer').waitFor()
    await table('complete').getByRole('button', { name: 'Unique key' }).click()
    await expect.poll(() => chosen(page, 'design')).toBe('unique-key')
    expect(await table('complete').innerText()).not.toContain('before your last change')
    expect(workers).toBe(0)

    const startsWorkers = async (button: string): Promise<void> => {
      const before = workers
      await page.getByRole('button', { name: button, exact: true }).click()
      await expect.poll(() => workers).toBeGreaterThan(before + 1)
      await table('running').getByRole('button', { name: 'Cancel' }).click()
      await expect.poll(() => page.workers().length).toBe(1)
    }
    await startsWorkers('Run again')
    await page.getByRole('button', { name: 'Update', exact: true }).click()
    await table('complete').waitFor()
    await unfold(page, 'settings')
    await page.getByLabel('Risk check').fill('7')
    await page.keyboard.press('Enter')
    await table('complete').getByText('before your last change').waitFor()
    await startsWorkers('Update')
    expect(errors).toEqual([])
    await page.close()
  })
})
