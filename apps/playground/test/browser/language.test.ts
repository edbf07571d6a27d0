import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { builtPage, startServer } from '../../src/server/server.ts'
import { findChromium, Playground } from './browser.ts'

const english = '[lang=en][aria-pressed]'
const chinese = '[lang=zh-Hans][aria-pressed]'

describe.skipIf(!findChromium())('the language of the page', () => {
  let playground: Playground
  beforeAll(async () => {
    playground = await Playground.start()
  })
  afterAll(() => playground.end())

  test('changes at once, survives a reload, and leaves the run as it is', async () => {
    const { page, errors } = await playground.open(
      '?session=worker&experiment=raft-election&view=workbench',
    )
    await page.locator('[data-testid=verdict-chip][data-verdict=holds]').waitFor()
    const hash = await page.getByTestId('trace-hash').textContent()
    const at = await page.getByTestId('clock').textContent()
    expect(await page.locator('html').getAttribute('lang')).toBe('en')

    await page.locator(chinese).click()
    await page.getByText('成立', { exact: true }).waitFor()
    expect(await page.locator('html').getAttribute('lang')).toBe('zh-Hans')
    expect(await page.locator(chinese).getAttribute('aria-pressed')).toBe('true')
    expect(await page.getByTestId('trace-hash').textContent()).toBe(hash)
    expect(await page.getByTestId('clock').textContent()).toBe(at)

    await page.reload()
    await page.getByText('成立', { exact: true }).waitFor()
    await page.locator(english).click()
    await page.getByText('Holds', { exact: true }).waitFor()
    await page.reload()
    await page.getByText('Holds', { exact: true }).waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test("applies to a campaign's failures, also to those that an earlier release stored", async () => {
    const failure = { by: 'seats', cause: '', count: 1, firstSeed: 0, link: 'x', isShrunk: true }
    const failures = [
      { ...failure, text: 'Oversold', zh: '座位超卖' },
      { ...failure, text: 'Not linearizable: x' },
    ]
    const counts = { runs: 2, runsPlanned: 2, runsUnknown: 0, runsPerSecond: 1 }
    const server = await startServer({
      host: '127.0.0.1',
      port: 0,
      page: builtPage,
      live: false,
      campaigns: async () => [
        { name: 'a', lab: 'b', flaws: [], state: 'done', ...counts, marks: [], failures },
      ],
    })
    onTestFinished(() => server.close())
    const page = await playground.newPage()
    await page.goto(`${server.url}?lang=zh`)
    await page.getByText('不满足线性一致：x').waitFor()
    expect(await page.getByTestId('campaigns').textContent()).toContain('座位超卖')
    await page.close()
  })

  test('follows the address, and a choice changes the address', async () => {
    const { page, errors } = await playground.open(
      '?session=worker&experiment=raft-election&view=workbench&lang=zh',
    )
    await page.getByText('成立', { exact: true }).waitFor()
    await page.locator(english).click()
    await page.getByText('Holds', { exact: true }).waitFor()
    expect(new URL(page.url()).searchParams.get('lang')).toBe('en')
    expect(errors).toEqual([])
    await page.close()
  })
})
