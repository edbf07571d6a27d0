import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from './browser.ts'
import { openTool, traceHash, unfold } from './lab.ts'
import { more } from './stage.ts'

const folded = (page: Page, section: string) =>
  page.locator(`[data-fold$=".${section}"] > summary > span`)

describe.skipIf(!findChromium())("the Lab's panels", () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('keep their state across a reload', async () => {
    const { page, errors } = await playground.open()
    const spaceTime = page.getByTestId('space-time')
    await spaceTime.click()
    await unfold(page, 'network')
    await openTool(page, 'client')
    await page.getByTestId('setup').click()
    await page.waitForURL(/tool=client/)
    await page.reload()
    await page.getByTestId('console-input').waitFor()
    expect(await page.getByTestId('form').isVisible()).toBe(false)
    await page.getByTestId('setup').click()
    await page.getByLabel('Lost messages').waitFor()
    await openTool(page, 'events')
    expect(await spaceTime.getAttribute('aria-pressed')).toBe('true')
    expect(errors).toEqual([])
    await page.close()
  })

  test('show the values of folded sections', async () => {
    const { page } = await playground.open('?view=lab')
    await folded(page, 'network').getByText('1 ms, no loss').waitFor()
    await unfold(page, 'network')
    await page.getByLabel('Lost messages').fill('5')
    await page.getByRole('heading', { name: 'Network and disks' }).click()
    await folded(page, 'network').getByText('1 ms, 5 % loss').waitFor()
    expect(await folded(page, 'load').innerText()).toBe('4 clients')
    await page.close()
  })

  test('have an inspector only while something is selected', async () => {
    const { page } = await playground.open()
    const inspector = page.locator('.inspector')
    await traceHash(page)
    expect(await inspector.count()).toBe(0)
    await more(page, 'n2', 'Inspect n2')
    await inspector.locator('.lead').getByText('n2').waitFor()
    await page.getByRole('button', { name: 'Clear the selection' }).click()
    await inspector.waitFor({ state: 'detached' })
    await page.close()
  })

  test("lead back to a lesson's last step from beyond its story", async () => {
    const { page } = await playground.open('?experiment=tx-two-phase-commit&step=6')
    await page.getByTestId('to-lab').click()
    await traceHash(page)
    const lastStep = await page.getByTestId('clock').innerText()
    await page.getByTestId('seek').fill('1')
    await page.getByTestId('to-lesson').click()
    await page.getByTestId('to-lab').click()
    await page.getByTestId('clock').getByText(lastStep).waitFor()
    await page.close()
  })

  test('take turns in a narrow window, and a command brings up the one that it needs', async () => {
    const { page } = await playground.open(undefined, 768)
    const [form, stage] = [page.getByTestId('form'), page.locator('.stage')]
    await stage.waitFor()
    await page.keyboard.press('b')
    await form.waitFor()
    expect(await stage.isVisible()).toBe(false)
    await page.locator('.rule-search:focus').press('Escape')
    await page.keyboard.press('c')
    await page.locator('[data-testid=console-input]:focus').waitFor()
    expect(await form.isVisible()).toBe(false)
    await page.close()
  })

  test('a long caption hides no picture', async () => {
    const { page } = await playground.open('?view=lab&experiment=raft-election&at=500')
    const logs = page.locator('.lab-stage .picture + .picture').first()
    await page.setViewportSize({ width: 1440, height: 1000 })
    await logs.waitFor()
    await page.getByTestId('telling').evaluate((caption) => caption.append('word '.repeat(600)))
    expect(await logs.isVisible()).toBe(true)
    await page.close()
  })
})
