import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { labNamed } from '../../../src/areas.ts'
import { findChromium, Playground } from '../browser.ts'

const designs = (labNamed('shop').form?.designs ?? []).filter(({ code }) => code !== undefined)

describe.skipIf(!findChromium())('the Code tab of the shop', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start(false)
  })

  afterAll(() => playground.end())

  test.for([
    { width: 1440, height: 900, lang: 'zh' },
    { width: 1366, height: 768, lang: 'en' },
  ])('has all of each buy in view at $width × $height', async ({ lang, ...size }) => {
    const { page, errors } = await playground.open(`?view=lab&lab=shop&tool=pictures&lang=${lang}`)
    onTestFinished(() => page.close())
    await page.setViewportSize(size)
    await page.getByTestId('tab-code').click()
    const panel = page.getByTestId('code')
    const lines = panel.locator('code')
    for (const { name } of designs) {
      await page.locator('[data-choice=design] select').selectOption(name)
      await lines.filter({ hasText: `@Profile("${name}")` }).waitFor()
      const texts = await lines.allTextContents()
      const first = texts.findIndex((text) => text.includes(' buy('))
      const [head, end, frame] = await Promise.all(
        [lines.nth(first), lines.nth(texts.indexOf('  }\n', first)), panel].map((one) =>
          one.evaluate((element) => element.getBoundingClientRect().toJSON()),
        ),
      )
      expect({
        name,
        isInView: head.top >= frame.top && end.bottom <= Math.min(frame.bottom, size.height),
        isChinese: /\p{Script=Han}/u.test(texts.join('')),
      }).toEqual({ name, isInView: true, isChinese: lang === 'zh' })
      expect(await page.getByRole('option', { name: /\.ts$/ }).count()).toBe(0)
    }
    expect(errors).toEqual([])
  })
})
