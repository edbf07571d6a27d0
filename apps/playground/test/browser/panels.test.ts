import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { drawn, findChromium, Playground } from './browser.ts'
import { open, openTool, traceHash, unfold } from './lab.ts'
import { more } from './stage.ts'

const folded = (page: Page, section: string) =>
  page.locator(`[data-fold$=".${section}"] > summary > span`)

describe.skipIf(!findChromium())("the Lab's panels", () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('start closed, unless the address names one, and keep their insides across a reload', async () => {
    const { page, errors } = await playground.open()
    const spaceTime = page.getByTestId('space-time')
    await traceHash(page)
    expect(await page.locator('.lab-bar [aria-expanded=false]').count()).toBe(3)
    await openTool(page, 'events')
    await spaceTime.click()
    await unfold(page, 'network')
    await page.waitForURL(/tool=events/)
    // A fold reports its change in a later task.
    await drawn(page)
    await page.reload()
    expect(await spaceTime.getAttribute('aria-pressed')).toBe('true')
    expect(await page.getByTestId('form').isVisible()).toBe(false)
    await open(page, 'setup')
    await page.getByLabel('Lost messages').waitFor()
    await page.getByTestId('analyse').click()
    await page.waitForURL((url) => !url.searchParams.has('tool'))
    expect(errors).toEqual([])
    await page.close()
  })

  test('show the values of folded sections', async () => {
    const { page } = await playground.open('?view=lab')
    await open(page, 'setup')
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
    const [form, stage] = [page.getByTestId('form'), page.getByTestId('lab-stage')]
    await traceHash(page)
    await page.keyboard.press('b')
    await form.waitFor()
    expect(await stage.isVisible()).toBe(false)
    await page.locator('.rule-search:focus').press('Escape')
    await page.keyboard.press('c')
    await page.locator('[data-testid=console-input]:focus').waitFor()
    expect(await form.isVisible()).toBe(false)
    await page.close()
  })
})
