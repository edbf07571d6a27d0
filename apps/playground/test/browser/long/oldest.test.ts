import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Api, apis } from '../../../src/page/browsers/apis.ts'
import { findChromium, Playground } from '../browser.ts'
import { takeJourney } from '../engines/journey.ts'
import { serveStatic } from '../static-host.ts'

/** Of `Response.json`, only the static method is new. */
const hasOlderNamesake = ({ owner, name }: Api): boolean =>
  apis.some((one) => one.isSupported && one.owner === owner && one.name === name)

/** Members come first, while their owners can still be reached. */
const newer = apis
  // Without this one, Chromium records no stack traces at all.
  .filter(({ isSupported, name }) => !isSupported && name !== 'stackTraceLimit')
  .map((api) => ({ ...api, keepsPrototype: hasOlderNamesake(api) }))
  .toSorted((a, b) => Number(a.owner === undefined) - Number(b.owner === undefined))

/** Deletes every API that one of the oldest supported browsers lacks, once in each page and worker. */
const deletion = `if (!globalThis.isOldest) {
  globalThis.isOldest = true
  for (const { name, owner, keepsPrototype } of JSON.parse(${JSON.stringify(JSON.stringify(newer))})) {
    const holder = owner === undefined ? globalThis : globalThis[owner]
    for (const one of [holder, !keepsPrototype && holder?.prototype]) if (one) Reflect.deleteProperty(one, name)
  }
};`

const leftovers =
  '[Promise.withResolvers, Map.groupBy, Response.json, new Set().union, [].keys().map].filter(Boolean)'

async function sentencesOf(page: Page): Promise<readonly string[]> {
  await page.getByRole('alert').waitFor()
  return page.getByRole('alert').locator('p').allInnerTexts()
}

describe.skipIf(!findChromium())('the page', () => {
  let site: Playground

  beforeAll(async () => {
    site = await Playground.on(await serveStatic())
  })

  afterAll(() => site.end())

  test('works without any API that one of the oldest supported browsers lacks', async () => {
    const page = await site.newPage()
    const errors: string[] = []
    page.on('pageerror', (error) => errors.push(error.message))
    // An init script would not reach the workers.
    await page.context().route(/\.js$/, async (route) => {
      const response = await route.fetch()
      await route.fulfill({ response, body: deletion + (await response.text()) })
    })
    await takeJourney(
      {
        open: async (url) => void (await page.goto(url)),
        evaluate: (expression) => page.evaluate(expression),
        click: (x, y) => page.mouse.click(x, y),
        close: () => page.close(),
      },
      site.url,
    )
    await page.goto(site.url)
    await page.locator('.hero-ring [data-role="leader"]').waitFor()
    await page.getByTestId('continue').waitFor()
    const scopes = [
      page.evaluate(leftovers),
      ...page.workers().map((one) => one.evaluate(leftovers)),
    ]
    expect(await Promise.all(scopes)).toEqual([[], [], []])
    expect(errors).toEqual([])
    await page.context().unrouteAll({ behavior: 'ignoreErrors' })
    await page.close()
  })

  test('names the oldest supported browsers to an older one, in both languages', async () => {
    const page = await site.newPage()
    await page.addInitScript('delete window.DecompressionStream')
    await page.goto(site.url)
    expect(await sentencesOf(page)).toEqual([
      expect.stringMatching(/too old.*Safari 16\.4/),
      expect.stringMatching(/太旧.*Safari 16\.4/),
    ])
    await page.close()
  })

  test.each([
    ['its first script is missing', /\/index-[^/]*\.js$/, { status: 404 }],
    ['its first script cannot be parsed', /\/index-[^/]*\.js$/, { body: '?' }],
    ['a later script is missing', /\/lesson-[^/]*\.js$/, { status: 404 }],
  ])('says in both languages that it could not start if %s', async (_, file, response) => {
    const page = await site.newPage()
    await page.route(file, (route) =>
      route.fulfill({ contentType: 'text/javascript', ...response }),
    )
    await page.goto(site.url)
    expect(await sentencesOf(page)).toEqual([
      expect.stringContaining('could not start'),
      expect.stringContaining('未能启动'),
    ])
    await page.close()
  })

  test('copies without the clipboard API, which plain HTTP does not get', async () => {
    const page = await site.newPage()
    await page.addInitScript('delete Navigator.prototype.clipboard')
    await page.goto(`${site.url}?experiment=pattern-observer`)
    await page.getByRole('button', { name: 'Details', exact: true }).click()
    await page.getByRole('button', { name: 'Copy', exact: true }).click()
    const field = page.getByRole('combobox')
    await field.press('ControlOrMeta+v')
    expect(await field.inputValue()).toMatch(/^package lessons\.pattern_observer;/)
    await page.close()
  })
})
