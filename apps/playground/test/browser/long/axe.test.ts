import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import type { AxeResults } from 'axe-core'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { drawn, findChromium, Playground } from '../browser.ts'
import { views } from '../views.ts'

/** Names depend on the language and contrast on the theme, so two combinations cover all four. */
const looks = [
  ['en', 'dark'],
  ['zh-Hans', 'light'],
] as const

/** A page's serious and critical accessibility violations, with their elements. */
async function faults(page: Page): Promise<readonly string[]> {
  await drawn(page)
  // Describing the elements that pass would take longer than the rules do.
  const { violations } = await page.evaluate<AxeResults>("axe.run({ resultTypes: ['violations'] })")
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`)
}

describe.skipIf(!findChromium())('axe finds no serious fault in the view', () => {
  let playground: Playground
  let axe = ''

  beforeAll(async () => {
    playground = await Playground.start()
    axe = await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
  })

  afterAll(() => playground.end())

  test.for(views)('$name', async ({ query, shows, steps }) => {
    const { page } = await playground.open(`?${query}`)
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await page.locator(shows).first().waitFor()
    await steps?.(page)
    await page.evaluate(axe)
    for (const [language, colorScheme] of looks) {
      // An open dialog intercepts mouse clicks.
      await page.locator(`.languages [lang=${language}]`).dispatchEvent('click')
      await page.locator(`html[lang=${language}]`).waitFor()
      await page.emulateMedia({ reducedMotion: 'reduce', colorScheme })
      expect.soft(await faults(page), `${language}, ${colorScheme}`).toEqual([])
    }
    await page.close()
  })
})
