import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { builtPage, startServer } from '../../../src/server/server.ts'
import { zh } from '../../../src/texts/zh.ts'
import { findChromium, Playground } from '../browser.ts'
import { serveStatic } from '../static-host.ts'

describe.skipIf(!findChromium())('a reader with a question', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('searches in another language, lands at the step, and finds the chapter again by Back', async () => {
    const { page, errors } = await playground.open('?session=worker&tab=course&chapter=locks')
    await page.locator('[data-chapter=locks]').waitFor()
    await page.keyboard.press('/')
    await page.keyboard.type('惊群')
    await page.keyboard.press('Enter')
    await page.waitForURL(/experiment=lock-herd&step=3/)
    expect(await page.title()).toMatch(/^Thundering herd/)
    await page.goBack()
    await page.locator('[data-experiment=lock-herd]').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('finds a challenge and the manual on a static host, which are downloaded only then', async () => {
    const site = await Playground.on(await serveStatic())
    onTestFinished(() => site.end())
    const page = await site.newPage()
    const indexes: string[] = []
    page.on(
      'request',
      (one) => /passages|course\.json|find-all/.test(one.url()) && indexes.push(one.url()),
    )
    await page.goto(`${site.url}?lang=zh&experiment=lock-pause&step=2`)
    await page.getByRole('heading', { name: /锁过期/ }).waitFor()
    expect(indexes).toEqual([])
    const field = page.getByRole('search').getByRole('combobox')
    await field.fill('雪花算法 挑战')
    await page.getByRole('option').getByText('在时钟回拨时保持 ID 唯一').click()
    await page.waitForURL(/challenge=ids-clock/)
    await field.fill('安装')
    await field.press('Enter')
    await page.waitForURL(/\/api\/guides\/.*\.zh\.html/)
    await page.getByRole('heading', { name: '安装', exact: true }).waitFor()
  })

  test('finds a lesson of their own lab, which the built index lacks', async () => {
    const labFile = join(import.meta.dirname, '../own-lab.ts')
    const options = { host: '127.0.0.1', port: 0, page: builtPage, live: false, labFile }
    const own = await Playground.on(await startServer(options))
    onTestFinished(() => own.end())
    const { page, errors } = await own.open('?lang=en&tab=course')
    await page.getByRole('combobox').fill('quinces')
    await page.getByRole('option', { name: /^Harvest/ }).click()
    await page.getByTestId('step').getByText('Nobody counts yet.').waitFor()
    await page.waitForURL(/experiment=orchard-harvest/)
    expect(errors).toEqual([])
  })

  test('is warned that the hits are weak', async () => {
    const { page } = await playground.open('?lang=zh&tab=course')
    await page.getByRole('combobox').fill('HashMap 的扩容机制')
    await page.getByRole('search').getByText(zh.home.weak).waitFor()
    await page.getByRole('combobox').fill('zxid')
    await page.getByRole('option').getByText('zxid').first().waitFor()
    expect(await page.getByText(zh.home.weak).count()).toBe(0)
    await page.close()
  })

  test.for([{ isComposing: true }, { keyCode: 229 }])(
    'stays in the field when Enter chooses a Chinese character: %o',
    async (mark) => {
      const { page } = await playground.open('?experiment=lock-pause&view=lab')
      await page.getByTestId('sentence').waitFor()
      await page.keyboard.press('Control+k')
      const field = page.getByRole('dialog').getByRole('combobox')
      await field.dispatchEvent('keydown', { key: 'Enter', ...mark })
      expect(await field.isVisible()).toBe(true)
      await page.close()
    },
  )

  test.for(['a search', 'a lesson'])('is told when %s cannot be downloaded', async (what) => {
    const { page } = await playground.open('?session=worker&tab=course&chapter=locks')
    const topic = page.locator('[data-experiment=lock-pause]')
    await topic.waitFor()
    await page.context().route('**/assets/*.js', (route) => route.fulfill({ status: 404 }))
    if (what === 'a lesson') await topic.click()
    else await page.getByRole('combobox').fill('zxid')
    await page
      .getByText(/could not be (?:down)?loaded/)
      .first()
      .waitFor()
    await page.context().unrouteAll()
    await page.close()
  })

  test('turns the knobs of a lesson on a phone, and the verdict follows', async () => {
    const { page, errors } = await playground.open('?experiment=lock-pause&step=8', 390)
    const verdict = (is: string) => page.locator(`.outcome[data-verdict="${is}"]`).waitFor()
    await verdict('violated')
    const strip = page.getByTestId('knob-pause').locator('.strip')
    await strip.locator('[data-verdict="holds"]').first().click()
    await verdict('holds')
    await strip.locator('[data-verdict="violated"]').last().click()
    await verdict('violated')
    await page.getByTestId('knob-rule').getByRole('button', { name: 'On' }).click()
    await verdict('holds')
    await page.getByTestId('step').getByText('the late write matches no row').waitFor()
    expect(await page.locator('.story-missing').count()).toBe(0)
    await strip.locator('[data-verdict="violated"]').first().waitFor({ state: 'detached' })
    expect(errors).toEqual([])
    await page.close()
  })
})
