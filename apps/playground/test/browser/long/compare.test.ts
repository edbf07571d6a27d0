import { encodeLink } from '@lockstep/sim'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { openTool, traceHash, unfold, verdict } from '../lab.ts'
import { unfencedAddress } from '../unfenced.ts'

const patiently = { timeout: 30_000 }
const verdicts = (page: Page) => page.locator('.column-head [data-verdict]').allInnerTexts()

describe.skipIf(!findChromium())('a comparison', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start(false)
  })

  afterAll(() => playground.end())

  test("with a lesson's other run carries an edit over, or says that it cannot", async () => {
    const { page, errors } = await playground.open('?view=lab&experiment=raft-figure-8')
    const tags = page.locator('.column .tag')
    await openTool(page, 'compare')
    await page.getByTestId('to-compare').click()
    await expect.poll(() => verdicts(page), patiently).toEqual(['Violated', 'Holds'])
    await unfold(page, 'run')
    await page.getByRole('button', { name: 'Try another seed' }).click()
    await expect.poll(() => tags.count(), patiently).toBe(2)
    await unfold(page, 'rules')
    await page.locator('[data-flaw]:checked').click()
    await page.getByTestId('unedited').waitFor()
    expect(await tags.count()).toBe(1)
    await openTool(page, 'figures')
    await expect.poll(() => page.locator('[data-figure=answered] td').count(), patiently).toBe(2)
    expect(errors).toEqual([])
    await page.close()
  })

  test('shows the verdict of a kept run, inspects either side, and edits only B', async () => {
    const { page, errors } = await playground.open(unfencedAddress('&at=500'))
    await traceHash(page)
    await openTool(page, 'compare')
    await page.getByRole('button', { name: 'Compare with a copy' }).click()
    await unfold(page, 'rules')
    await page.locator('[data-flaw]:checked').click()
    await verdict(page, 'holds').getByTestId('other-verdict').getByText('sold twice').waitFor()

    const node = (side: string) =>
      page.getByRole('region', { name: side, exact: true }).locator('[data-participant=n1]')
    for (const side of ['A', 'B', 'A']) {
      await node(side).click()
      for (const name of ['More…', /^Inspect/]) await page.getByRole('menuitem', { name }).click()
      await page.getByRole('heading', { name: `${side} · Node` }).waitFor()
    }
    await node('A').click()
    await page.getByRole('menuitem', { name: /^Kill/ }).click()
    await page.getByText('This run is only for comparison').waitFor()

    await page.getByRole('button', { name: 'Swap A and B' }).click()
    await expect.poll(() => verdicts(page), patiently).toEqual(['Holds', 'Violated'])
    await page.getByTestId('to-lesson').waitFor()
    await page.getByRole('button', { name: 'End comparison' }).click()
    await page.waitForURL((url) => !url.hash.includes('versus'))
    expect(await page.locator('.column').count()).toBe(0)
    expect(errors).toEqual([])
    await page.close()
  })

  test('of Redisson and Curator under a quickly edited pause begins with that choice, and fits', async () => {
    const { page, errors } = await playground.open('?view=lab&lab=redis')
    await page.setViewportSize({ width: 1366, height: 768 })
    await unfold(page, 'load')
    const pause = page.getByRole('textbox', { name: 'Pause between requests' })
    await pause.fill('1000')
    await pause.press('Enter')
    await page.getByTestId('add-fault').click()
    await page.getByLabel('Kind of fault').waitFor()
    // All in one task, so that no edit has been answered when the next is made.
    await page.getByTestId('fault').evaluate((row) => {
      const [kind] = row.querySelectorAll('select')
      const lasts = [...row.querySelectorAll('input')].at(-1)
      for (const [field, value] of [
        [kind, 'pause'],
        [lasts, '55000'],
      ]) {
        field.value = value
        field.dispatchEvent(new Event('input', { bubbles: true }))
        field.dispatchEvent(new Event('change', { bubbles: true }))
      }
    })
    await page.getByTestId('answer').getByText('sold twice, because').waitFor()
    await page.getByTestId('basis').getByText('Measured on').waitFor()
    await openTool(page, 'compare')
    await page.getByRole('button', { name: 'Compare with a copy' }).click()
    const row = (id) =>
      page.locator(`[data-testid=differences][aria-busy=false] [data-row=${id}] td`)
    await row('changes').getByText('A and B are the same').waitFor()
    await page.locator('[data-choice=like] select').selectOption('curator')
    await row('changes').getByText('Curator').waitFor()
    expect(await row('changes').allInnerTexts()).toEqual(['Redisson', 'Curator'])
    expect(await row('cause').allInnerTexts()).toEqual([
      expect.stringContaining('key'),
      expect.stringContaining('session'),
    ])
    const edges = await page
      .locator('.answer-table td, .column [data-participant]')
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().right))
    expect(Math.max(...edges)).toBeLessThanOrEqual(1366)
    expect(errors).toEqual([])
    await page.close()
  })

  test.for([
    ['a damaged link', 'abc.def', /not whole/],
    ['a scenario that cannot run', { v: 1, lab: 'nowhere', seed: 1 }, /nowhere/],
  ] as const)('with %s ends, and says why', async ([, kept, why]) => {
    const link = typeof kept === 'string' ? kept : encodeLink(kept)
    const { page } = await playground.open(`?view=lab&experiment=raft-election#&versus=${link}`)
    await page.locator('.lab > .notices').getByText(why).waitFor()
    await page.locator('.lab-stage [data-node=n1]').waitFor()
    await page.close()
  })
})
