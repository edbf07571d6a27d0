import { trace, words } from '@lockstep/patterns/lab'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { tracedAreas } from '../../src/areas.ts'
import { wordsIn } from '../../src/session/cards.ts'
import { en as texts } from '../../src/texts/en.ts'
import { findChromium, Playground } from './browser.ts'

const experiments = tracedAreas.flatMap((area) => area.experiments)
const current = '[data-testid="call-list"] [aria-current="step"]'

/** The text of the current call after the cursor has reached a step. */
async function callAt(page: Page, step: number): Promise<string> {
  await page
    .getByTestId('clock')
    .filter({ hasText: new RegExp(`^${step} of`) })
    .waitFor()
  return (await page.locator(current).textContent()) ?? ''
}

/** A line of a trace as the page shows it. */
function shownLine(line: string, labels: Readonly<Record<string, string>> = {}): string {
  return line
    .trim()
    .replace(/^\w+|(?<=^\S+ (?:->|<-) )\w+/g, (name) => labels[name] ?? name)
    .replace(' -> ', ' → ')
    .replace(' <- ', ' ← ')
    .replace(/^== (.*) ==$/, '$1')
}

describe.skipIf(!findChromium())('a pattern on the page', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('is opened by its link, walked through by keys, scrubber and clicks, and shared', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-strategy&view=workbench')
    await page.getByText(words.en.experiments['pattern-strategy']?.summary ?? '').waitFor()
    await page.getByRole('button', { name: texts.sequence.pattern }).click()
    await page
      .getByRole('list', { name: 'Relations' })
      .getByText('StrategySelector has Candidate')
      .waitFor()
    await page.locator('[data-step="0"]').click()
    expect(await callAt(page, 1)).toBe('client → selector.select(5000)')
    await page.keyboard.press('ArrowRight')
    expect(await callAt(page, 2)).toBe('selector → deflate.supports(5000): true')
    await page.keyboard.press('ArrowLeft')
    expect(await callAt(page, 1)).toBe('client → selector.select(5000)')

    const scrubber = page.getByTestId('scrubber')
    await scrubber.focus()
    await page.keyboard.press('End')
    expect(await callAt(page, 9)).toBe("client → store.pack(10): '10 by store'")
    expect(await scrubber.getAttribute('aria-valuetext')).toBe('9 of 9')
    await page.locator('[data-step="3"]').click()
    expect(await callAt(page, 4)).toBe("client → deflate.pack(5000): '5000 by deflate'")
    await page.locator('.step.now').getByText('pack(5000)').waitFor()

    await page.getByRole('button', { name: 'Share' }).click()
    await page.getByRole('menuitem', { name: 'Copy link to this experiment' }).waitFor()
    await page.keyboard.press('Escape')
    expect(errors).toEqual([])
    await page.close()
  })

  test('marks the line of each call in Java and TypeScript, prints as it goes, and tells its intent', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-facade&step=2')
    const line = page.getByTestId('code').locator('[aria-current]')
    const output = () => page.getByTestId('output').textContent()
    await line.getByText('Template.transaction(sql -> sql.run("DELETE FROM orders"));').waitFor()
    expect(await output()).toBe('begin\n')
    await page.getByTestId('next').click()
    await line.getByText('connection.call("release");').waitFor()
    expect(await output()).toBe('begin\ncommit\nrelease\n')
    await page.getByRole('button', { name: 'TypeScript' }).click()
    await line.getByText("connection.call('release')").waitFor()

    await page.getByRole('button', { name: texts.sequence.pattern }).click()
    await page.getByText('one simple call replaces many steps').waitFor()
    await page.getByRole('heading', { name: 'When not to use it' }).waitFor()
    const api = await page.getByRole('link', { name: texts.sequence.apiPage }).getAttribute('href')
    expect((await page.request.get(new URL(api ?? '', page.url()).href)).status()).toBe(200)
    expect(errors).toEqual([])
    await page.close()
  })

  test('speaks Chinese in its guide, beside the pattern and in the diagram', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-facade')
    await page.getByText('// the subsystem').waitFor()
    await page.getByRole('button', { name: '中文' }).click()
    await page.getByText('// 子系统').waitFor()
    await page.getByRole('button', { name: '类图与说明' }).click()
    await page.getByText('一次简单的调用代替子系统的许多步骤').waitFor()
    await page.locator('.sequence svg text', { hasText: '处理成功' }).waitFor()
    await page
      .getByTestId('step')
      .getByText(words.zh?.experiments['pattern-facade']?.steps['problem']?.text ?? '')
      .waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('hides the calls that have not been played, and shows what the caches hold', async () => {
    const { page, errors } = await playground.open('?experiment=framework-two-caches&step=7', 390)
    const call = page.locator('.step.now text', { hasText: 'clear()' })
    await call.waitFor()
    expect(await page.locator('.step.now ~ .step').count()).toBe(0)
    const rows = await page.getByTestId('boxes').locator('li:not(.empty)').allTextContents()
    expect(rows).toEqual(['tea.price5', 'price6'])
    const { x = -1, width = 0 } = (await call.boundingBox()) ?? {}
    expect([x >= 0, x + width <= 390]).toEqual([true, true])
    expect(errors).toEqual([])
    await page.close()
  })

  test('lets the reader interleave two threads until one uses a half-constructed object', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-singleton-double-checked')
    await page.locator('.step.now').waitFor()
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
    await page.getByRole('button', { name: texts.sequence.undoMove }).click()
    await page.getByText(texts.sequence.chooseMove).waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('a simulated lesson loads its code when the tab opens, and again after a failure', async () => {
    const { page } = await playground.open('?experiment=lock-pause')
    await page.getByTestId('tab-code').waitFor()
    await page.route('**/code/*.json', (route) => route.abort())
    await page.getByTestId('tab-code').click()
    await page.getByText(texts.sequence.codeMissing).waitFor()
    await page.unroute('**/code/*.json')
    await page.getByRole('button', { name: texts.sequence.again }).click()
    await page.locator('[data-testid=code] [data-token=keyword]').first().waitFor()
    await page.close()
  })

  test('shows the design before and after a change in two pictures', async () => {
    const { page } = await playground.open('?experiment=pattern-dependency-inversion')
    await page.getByRole('button', { name: texts.sequence.pattern }).click()
    const relation = page.getByText('Report uses Database')
    const [before, after] = [page.locator('figure').first(), page.locator('figure').last()]
    await before.getByText('before: policy knows detail').waitFor()
    expect([await before.locator(relation).count(), await after.locator(relation).count()]).toEqual(
      [1, 0],
    )
    await page.close()
  })

  test('goes on without its code, and loads the code again on demand', async () => {
    const { page } = await playground.open(
      '?session=worker&experiment=pattern-proxy&view=workbench',
    )
    await page.getByText('Principles').waitFor()
    await page.route('**/patterns/en/*.json', (route) => route.abort())
    await page.getByText('Principles').click()
    await page.locator('[data-experiment="pattern-law-of-demeter"]').click()
    await page.getByText(texts.sequence.unexplained).waitFor()
    await page.getByRole('button', { name: texts.sequence.pattern }).click()
    await page.getByRole('list', { name: 'Relations' }).first().waitFor()
    await page.getByRole('button', { name: 'Java', exact: true }).click()
    await page.unroute('**/patterns/en/*.json')
    await page.getByRole('button', { name: texts.sequence.again }).click()
    await page.getByTestId('code').waitFor()
    await page.close()
  })

  test('lists the other lessons, and a simulation takes its place', async () => {
    const { page, errors } = await playground.open('?experiment=pattern-proxy&view=workbench')
    await page.getByTestId('sequence').waitFor()
    await page.getByText('Raft: a replicated').click()
    await page.locator('[data-experiment="raft-election"]').click()
    await page
      .getByTestId('trace-hash')
      .filter({ hasText: /^[0-9a-f]{16}$/ })
      .waitFor()
    expect(await page.getByTestId('sequence').count()).toBe(0)
    await page.goBack()
    await page.getByText('Principles').click()
    await page.locator('[data-experiment="pattern-law-of-demeter"]').click()
    await page.getByTestId('sequence').waitFor()
    await page.waitForURL(/experiment=pattern-law-of-demeter/)
    await page.reload()
    await page.getByTestId('sequence').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('makes the same calls in a worker of the page as in Node, every one of them', async () => {
    const { page, errors } = await playground.open(
      '?session=worker&experiment=pattern-proxy&view=workbench',
    )
    await page.getByText('Principles').waitFor()
    for (const experiment of experiments) {
      await page
        .locator(`[data-experiment="${experiment.id}"]`)
        .evaluate((card) => card.dispatchEvent(new Event('click', { bubbles: true })))
      await page
        .locator('h1', {
          hasText: wordsIn('en', [], tracedAreas).experiments[experiment.id]?.title ?? '',
        })
        .waitFor()
      await page.getByTestId('code').waitFor()
      const { lines } = await trace(experiment)
      const calls = page.getByTestId('call-list').locator('li')
      await expect
        .poll(() => calls.allTextContents(), { timeout: 30_000, message: experiment.id })
        .toEqual(lines.map((line) => shownLine(line, experiment.labels)))
    }
    expect(errors).toEqual([])
    await page.close()
  })
})
