import { raftLab } from '@lockstep/raft/lab'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from './browser.ts'
import { speakers } from './speakers.ts'

const election = 'raft-election'

/** The time that the player shows, in milliseconds. */
async function clock(page: Page): Promise<number> {
  return Number.parseFloat((await page.getByTestId('clock').textContent()) ?? '')
}

describe.skipIf(!findChromium()).each(speakers)('a reader in the language $language', (speaker) => {
  const { language, texts } = speaker
  const words = raftLab.words[language] ?? raftLab.words.en
  let playground: Playground
  const open = (query: string): ReturnType<Playground['open']> =>
    playground.open(`?lang=${language}&${query}`)
  /** A step's text up to its first glossary term or placeholder. */
  const beginningOf = (step: string): string => {
    const [text = ''] = (words.experiments[election]?.steps[step]?.text ?? '').split(/[[{]/)
    return text
  }

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('begins on the first page, answers a question, and follows an election to its end', async () => {
    const { page, errors } = await open('')
    await page.getByTestId('continue').waitFor()
    await page.getByTestId('way-see').click()
    await page.getByTestId('step').getByText(beginningOf('start')).waitFor()
    const ask = page.getByTestId('ask')
    await ask.getByRole('button', { name: 'n3' }).click()
    await ask.getByText(texts.lesson.right).waitFor()
    await page.getByTestId('next').click()
    await page.locator('[data-node="n3"][data-role="candidate"]').waitFor()
    await page.getByTestId('next').click()
    await page.locator('[data-node="n3"][data-role="leader"]').waitFor()
    await page.getByTestId('telling').getByText('n3').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  // The other flows differ between the languages only in texts, which `test/texts` and `test/page` read.
  if (language === 'en') return

  test('does the task of a guide: crashes the leader, and a new one is found', async () => {
    const { page, errors } = await open(`experiment=${election}&step=6`)
    await page.locator('[data-node="n3"][data-role="leader"]').click({ button: 'right' })
    await page.getByRole('menuitem', { name: texts.do.crash('n3') }).click()
    await page.getByTestId('ask').getByText(texts.lesson.done).waitFor()
    expect(new URL(page.url()).searchParams.get('experiment')).toBe(election)
    expect(errors).toEqual([])
    await page.close()
  })

  test('needs no mouse to go on, to act, and to get help', async () => {
    const { page, errors } = await open(`experiment=${election}&step=2`)
    await page.locator('[data-node="n3"][data-role="candidate"]').waitFor()
    await page.keyboard.press('Enter')
    await page.locator('[data-node="n3"][data-role="leader"]').waitFor()
    await page.keyboard.press('Backspace')
    await page.locator('[data-node="n3"][data-role="candidate"]').waitFor()
    await page.keyboard.press('?')
    await page.getByRole('dialog').waitFor()
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    await page.keyboard.press('b')
    await page.locator('#rules-to-break:focus').waitFor()
    await page.getByTestId('to-lesson').click()
    await page.keyboard.press('c')
    await page.locator('#client-console:focus').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('finds the same run and moment again after a reload, and by Back', async () => {
    const { page, errors } = await open(`experiment=${election}&step=3`)
    await page.locator('[data-node="n3"][data-role="leader"]').waitFor()
    await page.locator('[data-node="n1"]').click({ button: 'right' })
    await page.getByRole('menuitem', { name: texts.do.crash('n1') }).click()
    const crashed = page.locator('[data-node="n1"][data-state="down"]')
    await crashed.waitFor()
    await page.waitForURL(/#./)
    const at = await clock(page)
    await page.reload()
    await crashed.waitFor()
    expect(await clock(page)).toBeCloseTo(at, 0)
    await page.getByTestId('home').click()
    await page.getByTestId('way-see').waitFor()
    await page.waitForURL((url) => !url.searchParams.has('experiment'))
    await page.goBack()
    await crashed.waitFor()
    await page.getByTestId('step').getByText(beginningOf('leads')).waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('keeps the step of a link while the run is on its way', async () => {
    const { page, errors } = await open('')
    const { promise: greeted, resolve: greet } = Promise.withResolvers<undefined>()
    const { promise: released, resolve: release } = Promise.withResolvers<undefined>()
    // Without its stored run, the lesson waits for the session.
    await page.route(/\.run\.bin$/, (route) => route.fulfill({ body: '' }))
    await page.routeWebSocket(/./, (socket) => {
      let heard = 0
      // Only `welcome` arrives at once.
      socket.connectToServer().onMessage(async (message) => {
        if (heard++ > 0) await released
        socket.send(message)
        greet(undefined)
      })
    })
    const link = new URL(`?lang=${language}&experiment=${election}&step=3`, page.url()).href
    await page.clock.install()
    await page.goto(link)
    await greeted
    // The address follows the page after a quarter of a second.
    await page.clock.runFor(600)
    expect(page.url()).toBe(link)
    release(undefined)
    await page.getByTestId('step').getByText(beginningOf('leads')).waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('sees the same run with and without a rule, side by side', async () => {
    const { page, errors } = await open('experiment=raft-figure-8&view=compare')
    const verdicts = page.getByTestId('cost').locator('[data-verdict]')
    await verdicts.and(page.locator('[data-verdict="violated"]')).waitFor()
    await verdicts.and(page.locator('[data-verdict="holds"]')).waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('edits a run, and sees whether the compared run has the edit too', async () => {
    const { page, errors } = await open('experiment=raft-figure-8&view=workbench')
    const compare = async (): Promise<void> => {
      await page.getByTestId('to-lesson').click()
      await page.getByTestId('to-compare').click()
    }
    const tags = page.locator('.column .tag')
    await page.locator('[data-flaw]:checked').waitFor()
    await page.getByTestId('seed').fill('77')
    await page.keyboard.press('Enter')
    await compare()
    await expect.poll(() => tags.count(), { timeout: 30_000 }).toBe(2)
    await page.getByTestId('to-workbench').click()
    await page.locator('[data-flaw]:checked').click()
    await compare()
    await page.getByTestId('unedited').waitFor()
    expect(await tags.count()).toBe(1)
    expect(errors).toEqual([])
    await page.close()
  })

  test('breaks a rule that does no harm, and is led to a run in which it does', async () => {
    const { page, errors } = await open(`experiment=${election}&view=workbench`)
    // The box shows the rules of the run, and the run must be there first.
    await page
      .getByTestId('trace-hash')
      .filter({ hasText: /^[0-9a-f]{16}$/ })
      .waitFor()
    await page.getByLabel(texts.rules.search).fill('older term')
    await page.locator('[data-flaw="commit-older-term"]').check()
    await page.getByTestId('show-harm').click()
    await page.locator('[data-testid="verdict-chip"][data-verdict="violated"]').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('sees what the leader knows of the logs of the others', async () => {
    const { page, errors } = await open(`experiment=${election}&step=5`)
    await page.locator('[data-node="n3"][data-role="leader"]').click()
    const logs = page.getByTestId('logs')
    await logs.getByTitle(texts.pictures.match).first().waitFor()
    await logs.getByTitle(texts.pictures.next).first().waitFor()
    expect(errors).toEqual([])
    await page.close()
  })
})
