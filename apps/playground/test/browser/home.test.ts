import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from './browser.ts'
import { serveStatic } from './static-host.ts'

describe.skipIf(!findChromium()).each([
  ['a static host', async () => Playground.on(await serveStatic())],
  ['its server', () => Playground.start(false)],
])('the first page on %s', (_, start) => {
  let playground: Playground

  beforeAll(async () => {
    playground = await start()
  })

  afterAll(() => playground.end())

  test('survives the crash of its leader, stores nothing, and stops when it is left', async () => {
    const { page, errors } = await playground.open('?lang=en', 390)
    const leader = page.locator('.hero-ring [data-role="leader"]')
    const crashed = await leader.getAttribute('data-participant')
    const stored = await page.evaluate('JSON.stringify(localStorage)')
    await leader.press('Enter')
    const story = page.getByTestId('hero-story').getByText('no write was lost')
    const told = await story.innerText()
    const next = await leader.getAttribute('data-participant')
    expect(told).toMatch(new RegExp(`^${crashed} crashed. ${next} was elected after \\d+ ms`))
    expect(await page.evaluate('JSON.stringify(localStorage)')).toBe(stored)
    expect(await page.locator('.home').evaluate((home) => home.scrollWidth)).toBe(390)
    await page.getByTestId('nav-challenges').click()
    await expect.poll(() => page.workers().some((one) => one.url().includes('cluster'))).toBe(false)
    await page.goBack()
    await page.getByTestId('way-shop').click()
    await page.getByTestId('form').waitFor({ state: 'attached' })
    expect(errors).toEqual([])
    await page.close()
  })
})
