import { readFile } from 'node:fs/promises'
import { trace, words } from '@lockstep/patterns/lab'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { tracedAreas } from '../../src/areas.ts'
import { readRecording } from '../../src/traced/stored-recordings.ts'
import { wordsIn } from '../../src/session/cards.ts'
import { en as texts } from '../../src/texts/en.ts'
import { recorded } from '../../src/texts/recorded.ts'
import { findChromium, Playground } from './browser.ts'
import { command, open, traceHash } from './lab.ts'

const experiments = tracedAreas.flatMap((area) => area.experiments)

/** The marked line, after the cursor has reached a frame. */
async function frameAt(page: Page, frame: number): Promise<string> {
  await page
    .getByTestId('clock')
    .filter({ hasText: new RegExp(`^${frame} of`) })
    .waitFor()
  return (await page.getByTestId('code').locator('[aria-current]').textContent())?.trim() ?? ''
}

const tab = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

describe.skipIf(!findChromium())('a pattern on the page', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('is opened by its link, walked through by keys, scrubber and clicks, and shared', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-strategy&view=lab')
    await open(page, 'setup')
    await page.getByText(words.en.experiments['pattern-strategy']?.summary ?? '').waitFor()
    await page.getByTestId('classes').getByText('Cart has Shipping').waitFor()
    await tab(page, recorded.views.calls)
    await page.locator('[data-step="2"]').click()
    expect(await frameAt(page, 6)).toBe('int fee(int kilos) {')
    await page.keyboard.press('ArrowRight')
    expect(await frameAt(page, 7)).toBe('public int fee(int kilos) {')
    // The result of a call is hidden until it returns.
    expect(await page.locator('.step.now').textContent()).toBe('fee(5)')
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('ArrowRight')
    await page.locator('.step.now', { hasText: 'fee(5) → 20' }).waitFor()
    expect(await page.locator('.step.old').count()).toBe(2)

    const { length } = (await readRecording('pattern-strategy')).frames
    await page.getByTestId('scrubber').focus()
    await page.keyboard.press('End')
    expect(await frameAt(page, length)).toBe('System.out.println(cart.fee(5));')

    await page.getByRole('button', { name: 'Share' }).click()
    await page.getByRole('button', { name: 'Copy link to this experiment' }).waitFor()
    await page.keyboard.press('Escape')
    expect(errors).toEqual([])
    await page.close()
  })

  test('changes text, picture, code and output together with its switch', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-singleton-attacks&step=3')
    const shows = async (said: string, objects: number, code: string, output: string) => {
      await page.getByTestId('step').getByText(said).waitFor()
      await page.getByTestId('code').getByText(code).waitFor()
      await page
        .getByTestId('code')
        .locator('[aria-current]')
        .getByText('cloned == first')
        .waitFor()
      expect(await page.getByTestId('objects').locator('.object').count()).toBe(objects)
      expect(await page.getByTestId('output').textContent()).toBe(output)
    }
    await shows('is false again', 3, 'super.clone()', 'false\nfalse\n')
    await tab(page, 'With defences')
    await shows('is true', 1, 'readResolve', 'refused\ntrue\n')
    await page.waitForURL(/step=6/)
    await tab(page, 'No defence')
    await shows('is false again', 3, 'super.clone()', 'false\nfalse\n')
    expect(errors).toEqual([])
    await page.close()
  })

  test('moves its guide along when the reader scrubs or plays, also into the other program', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-singleton-attacks&step=3')
    const step = page.getByTestId('step')
    await step.getByText('is false again').waitFor()
    await page.getByTestId('scrubber').press('End')
    await step.getByText('all three defences built in').waitFor()
    await page.getByTestId('scrubber').press('Home')
    await step.getByText('There must be only one').waitFor()
    await page.getByTestId('play-button').click()
    await step.getByText('gets past').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('has the listing in TypeScript too, says how to run it, and tells its intent', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-facade&step=2')
    await page.getByTestId('code').waitFor()
    expect(await page.getByRole('button', { name: recorded.library }).count()).toBe(0)
    await tab(page, recorded.unfold)
    await page.getByText(recorded.runIt).click()
    await page.getByTestId('commands').getByText('java -cp . lessons.pattern_facade.Main').waitFor()
    await tab(page, 'TypeScript')
    await page
      .getByTestId('code')
      .locator('[aria-current]')
      .getByText('this.payment.charge()')
      .waitFor()
    await page.getByTestId('commands').getByText('node main.mjs').waitFor()

    await tab(page, recorded.about)
    await page.getByText('one simple call replaces many steps').waitFor()
    const api = await page.getByRole('link', { name: recorded.apiPage }).getAttribute('href')
    expect((await page.request.get(new URL(api ?? '', page.url()).href)).status()).toBe(200)
    expect(errors).toEqual([])
    await page.close()
  })

  test('says where a listing on the framework gets its packages', async () => {
    const { page } = await playground.open('?experiment=framework-get-bean')
    await tab(page, recorded.unfold)
    await page.getByText(recorded.runIt).click()
    await page.getByTestId('commands').getByText('lessons.framework_get_bean.Main').waitFor()
    const [pom] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('link', { name: recorded.downloadPom }).click(),
    ])
    expect(pom.suggestedFilename()).toBe('pom.xml')
    expect(await readFile(await pom.path(), 'utf8')).toContain('<artifactId>lessons</artifactId>')
    await tab(page, 'TypeScript')
    const manual = await page.getByRole('link', { name: recorded.installing }).getAttribute('href')
    expect((await page.request.get(new URL(manual ?? '', page.url()).href)).status()).toBe(200)
    await page.close()
  })

  test('says in a step, with nothing to unfold, what Spring Boot does', async () => {
    const { page } = await playground.open('?experiment=framework-circle&step=4')
    await page.locator('.story-practice').getByText('Spring Boot does not start').waitFor()
    await page.close()
  })

  test('speaks Chinese in its guide, its pictures and its code', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-facade&step=2')
    await page.getByText('// the facade').waitFor()
    await tab(page, '中文')
    await page.getByText('// 门面').waitFor()
    await page.locator('svg').getByText('三个子系统的统一入口').waitFor()
    await page.getByTestId('step').getByText('只提供一个方法').waitFor()
    await tab(page, '详情')
    await tab(page, '说明')
    await page.getByText('一次简单的调用代替子系统的许多步骤').waitFor()
    await tab(page, 'Lockstep 中的实现')
    await page.locator('.sequence svg text', { hasText: '处理成功' }).waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('draws the states of an order with only the moves so far, within a phone', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-state&step=3', 390)
    const states = page.getByTestId('states')
    await states.locator('.state.running', { hasText: /^Paid$/ }).waitFor()
    expect(await states.locator('li').allTextContents()).toEqual([
      'Order.state → Unpaid',
      'Unpaid: ship() is refused',
      'Unpaid → Paid',
    ])
    const { x = -1, width = 0 } = (await states.locator('svg').boundingBox()) ?? {}
    expect([x >= 0, x + width <= 390]).toEqual([true, true])
    expect(errors).toEqual([])
    await page.close()
  })

  test('keeps a common mistake folded until the last step, and leads to the step that refutes it', async () => {
    const { page } = await playground.open('?experiment=pattern-singleton-attacks')
    const belief = page.locator('.mistakes').getByText('A private constructor rules out')
    await page.locator('.mistakes').waitFor()
    expect(await belief.isVisible()).toBe(false)
    await page.getByText(texts.course.mistakes).click()
    await belief.waitFor()
    await page
      .locator('.mistakes')
      .getByRole('button', { name: texts.lesson.toStep(4) })
      .click()
    await page.getByTestId('step').getByText('Now there are four ledgers').waitFor()
    await page.close()
  })

  test('lets the reader interleave two threads until one uses a half-constructed object', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-singleton-double-checked')
    await page.getByTestId('objects').waitFor()
    await page.getByRole('button', { name: 'Try it without volatile' }).click()
    const moves = [
      'A: if',
      'A: synchronized',
      'A: if',
      'A: obj =',
      'A: instance',
      'B: if',
      'B: use',
    ]
    for (const name of moves) await page.getByRole('button', { name }).click()
    await page.locator('.explorer .finding').waitFor()
    await page.getByRole('button', { name: recorded.undoMove }).click()
    await page.getByText(recorded.chooseMove).waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('the Lab loads the internals of a lesson when the tab opens, and again after a failure', async () => {
    const { page } = await playground.open('?experiment=lock-pause&view=lab&tool=pictures')
    await page.getByTestId('tab-code').waitFor()
    await page.route('**/code/*.json', (route) => route.abort())
    await page.getByTestId('tab-code').click()
    await page.getByText(texts.sequence.codeMissing).waitFor()
    await page.unroute('**/code/*.json')
    await page.getByRole('button', { name: texts.sequence.again }).click()
    await page.locator('[data-testid=code] [data-token=keyword]').first().waitFor()
    await page.close()
  })

  test('goes on without its code, and loads the code again on demand', async () => {
    const { page } = await playground.open('?session=worker&experiment=pattern-proxy&view=lab')
    await page.getByTestId('code').waitFor()
    await page.route('**/patterns/en/*.json', (route) => route.abort())
    await command(page, 'Law of Demeter')
    await page.getByText(recorded.unexplained).waitFor()
    await page.getByTestId('classes').waitFor()
    await page.unroute('**/patterns/en/*.json')
    await page.getByRole('button', { name: texts.sequence.again }).click()
    await page.getByTestId('code').waitFor()
    await page.close()
  })

  test('gives way to a simulation from the palette, and returns', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-proxy&view=lab')
    await page.locator('.pictures.traced').waitFor()
    await command(page, 'the first term')
    await traceHash(page)
    expect(await page.locator('.pictures.traced').count()).toBe(0)
    await page.goBack()
    await command(page, 'Law of Demeter')
    await page.locator('.pictures.traced').waitFor()
    await page.waitForURL(/experiment=pattern-law-of-demeter/)
    await page.reload()
    await page.locator('.pictures.traced').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('loads every recording in a worker of the page, which traces the same calls as Node', async () => {
    const { page, errors } = await playground.open(
      '?session=worker&experiment=pattern-proxy&view=lab',
    )
    await page.getByTestId('code').waitFor()
    for (const experiment of experiments) {
      await page.evaluate(`{
        history.pushState(null, '', '?session=worker&view=lab&experiment=${experiment.id}')
        dispatchEvent(new PopStateEvent('popstate'))
      }`)
      await page
        .locator('h1', {
          hasText: wordsIn('en', [], tracedAreas).experiments[experiment.id]?.title ?? '',
        })
        .waitFor()
      await page.getByTestId('code').waitFor()
      const { diagram } = await trace(experiment)
      // The title comes before the run, which resets the tab.
      const calls = async () => {
        await tab(page, recorded.library)
        return page.getByTestId('call-list').locator('li').allTextContents()
      }
      await expect
        .poll(calls, { timeout: 30_000, message: experiment.id })
        .toEqual(
          diagram.steps.map((step) =>
            expect.stringContaining(step.type === 'scene' ? step.title : step.text),
          ),
        )
    }
    expect(errors).toEqual([])
    await page.close()
  })
})
