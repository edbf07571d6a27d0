import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { encodeLink } from '@lockstep/sim'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { serveStatic } from '../static-host.ts'

const codeOf = (page: Page) => page.locator('.cm-line').allTextContents()

async function graded(page: Page): Promise<string> {
  await page.getByTestId('try').click()
  return (await page.getByTestId('graded').getAttribute('data-result')) ?? ''
}

/** The interim state of an attempt, or else its result, or else the text of the controls. */
const stateOf = (page: Page) =>
  page.locator('.workspace').evaluate((workspace) => {
    const shown = workspace.querySelector('[data-interim], [data-result]')
    const state = shown?.getAttribute('data-interim') ?? shown?.getAttribute('data-result')
    return state ?? workspace.querySelector('.grading')?.textContent
  })

/** Replaces the minute that the page asks of its sandbox by a few steps. */
async function shortenSearch(page: Page): Promise<void> {
  await page.evaluate(`{
    const post = MessagePort.prototype.postMessage
    MessagePort.prototype.postMessage = function (data, ...rest) {
      post.call(this, data?.budget?.timeMs === 60000 ? { ...data, budget: { stepsMax: 500 } } : data, ...rest)
    }
  }; undefined`)
}

/** Types over the one line of a starter that returns. */
async function typeRule(page: Page, text: string): Promise<void> {
  await page.locator('.cm-line', { hasText: '  return ' }).click()
  await page.keyboard.press('End')
  await page.keyboard.press('Shift+Home')
  await page.keyboard.press('Backspace')
  await page.keyboard.type(text)
}

describe.skipIf(!findChromium()).for([
  ['the server', () => Playground.start(false)],
  ['a static host', async () => Playground.on(await serveStatic())],
] as const)('a challenge on %s', ([, start]) => {
  let site: Playground
  beforeAll(async () => {
    site = await start()
  })
  afterAll(() => site.end())

  test('is failed and then solved by typing, and both survive a reload', async () => {
    const { page, errors } = await site.open('?view=challenge')
    await page.locator('[data-challenge="raft-commit"]').click()
    await typeRule(page, 'return copies > leader.voters / 2')
    expect(await graded(page)).toBe('unsafe')
    expect(await page.locator('.cm-line.wrong').textContent()).toBe(
      '  return copies > leader.voters / 2',
    )
    await page
      .locator('.editor .note')
      .getByText('{ term: 3, voters: 5 }, 3) returned true')
      .waitFor()
    await page.getByTestId('telling').getByText('An invariant is violated').waitFor()
    await page.getByTestId('to-call').click()
    await page.getByTestId('telling').getByText('n1 hears that n3 has entry 4 on disk').waitFor()

    await typeRule(page, 'return copies > leader.voters / 2 && entry.term === leader.term')
    await shortenSearch(page)
    expect(await graded(page)).toBe('passed')
    await page
      .getByTestId('coverage')
      .getByText(/--seed \d+ --steps \d+/)
      .waitFor()
    await page.getByText('That is evidence, not a proof').waitFor()
    await page.waitForURL(/challenge=raft-commit/)
    await page.reload()
    await page.getByText('entry.term === leader.term').waitFor()
    await page.getByTestId('nav-challenges').click()
    await page
      .locator('[data-challenge="raft-commit"]')
      .getByText('Passed')
      .waitFor({ state: 'attached' })
    expect(errors).toEqual([])
    await page.close()
  })

  test('from a link waits for a click, and then reaches no server and no storage', async () => {
    const requests: string[] = []
    const server = createServer((request, response) => {
      requests.push(request.url ?? '')
      response.end()
    }).listen(0, '127.0.0.1')
    server.on('upgrade', (request, socket) => socket.destroy(void requests.push(request.url ?? '')))
    await once(server, 'listening')
    const address = `127.0.0.1:${(server.address() as AddressInfo).port}`
    const { page } = await site.open('?challenge=lock-fence')
    await typeRule(page, 'return 1 > 2')
    const code = `const ways = {
  fetch: () => void fetch('http://${address}/fetch', { mode: 'no-cors' }).catch(() => {}),
  socket: () => void new WebSocket('ws://${address}/socket'),
  import: () => void (0, eval)("import('http://${address}/import')").catch(() => {}),
  script: () => importScripts('http://${address}/script'),
  own: () => { const request = new XMLHttpRequest(); request.open('GET', '${page.url()}', false); request.send() },
  database: () => indexedDB.open('lockstep'),
  cache: () => caches.open('lockstep'),
  storage: () => localStorage.getItem('lockstep.draft.lock-fence'),
  page: () => parent.document,
}
const failed = Object.keys(ways).filter((name) => { try { ways[name](); return false } catch { return true } })
throw new Error(origin + ' ' + failed.join())`
    await page.goto(`${page.url()}#${encodeLink({ code })}`)
    await page.getByText('This code came with the link').waitFor()
    expect(await page.getByTestId('try').textContent()).toBe('Try')
    expect(await page.getByTestId('graded').count()).toBe(0)

    expect(await graded(page)).toBe('error')
    await page
      .getByTestId('graded')
      .getByText(/threw: null .*script,own,database,cache,storage,page/)
      .waitFor({ state: 'attached' })
    // Control: a page that is allowed to reach the server does.
    await page.request.get(`http://${address}/control`)
    expect(requests).toEqual(['/control'])
    await page.getByTestId('to-draft').click()
    await expect.poll(() => codeOf(page)).toContain('  return 1 > 2')
    await page.close()
    server.close()
  })
})

describe.skipIf(!findChromium())('the challenges', () => {
  let site: Playground
  beforeAll(async () => {
    site = await Playground.start(false)
  })
  afterAll(() => site.end())

  test('end code that hangs, keep the draft, and grade the next try', async () => {
    const { page } = await site.open('?challenge=lock-fence&lang=zh')
    // No probe sees this loop.
    await typeRule(page, "return (0, eval)('for (;;);')")
    expect(await graded(page)).toBe('error')
    await page.getByText('代码不再响应').waitFor()
    await typeRule(page, 'return true // ')
    const input = await page.context().newCDPSession(page)
    for (const text of ['z', 'zhen']) {
      await input.send('Input.imeSetComposition', {
        text,
        selectionStart: text.length,
        selectionEnd: text.length,
      })
    }
    await input.send('Input.insertText', { text: '真' })
    await expect.poll(() => codeOf(page)).toContain('  return true // 真')
    expect(await graded(page)).toBe('unsafe')
    await page.getByTestId('graded').getByText('被售出了两次').waitFor()
    await page.close()
  })

  test('are not passed by a search that is cancelled, edited or left', async () => {
    const { page, errors } = await site.open('?challenge=lock-fence')
    await page.getByTestId('solution').click()
    await page.getByTestId('keep-code').click()
    const reaches = async (state: string, after: string): Promise<void> => {
      await expect.poll(() => stateOf(page), { message: `after ${after}` }).toBe(state)
    }
    const search = async (which: string): Promise<void> => {
      await page.getByTestId('try').click()
      await reaches('searching', `the ${which} try`)
    }
    await search('first')
    await page.locator('[data-interim="searching"] progress').waitFor()
    await page.getByRole('button', { name: 'Cancel' }).click()
    await reaches('cancelled', 'Cancel')
    await search('second')
    await page.locator('.cm-content').press('Space')
    await reaches('cancelled', 'an edit')
    await search('third')
    await page.getByTestId('nav-challenges').click()
    await page.getByText(/^0 of \d+ passed/).waitFor()
    expect([await page.locator('iframe').count(), errors]).toEqual([0, []])
    await page.close()
  })

  test("show what a protocol's nodes had stored, as text", async () => {
    const code =
      "export const node = (self) => self.on('Next', () => (self.durable('id', '').set('<b>1</b>'), 1))"
    const { page } = await site.open(`?challenge=unique-ids#${encodeLink({ code })}`)
    expect(await graded(page)).toBe('unsafe')
    expect(await page.getByTestId('node-states').textContent()).toContain(
      "Not yet synced: id = '<b>1</b>'",
    )
    await page.close()
  })

  test('follow their lessons, and the blank one is saved as a lab file', async () => {
    const { page, errors } = await site.open('?experiment=lock-late-answer&step=99')
    await page.locator('[data-challenge="lock-lease"]').click()
    await page.getByTestId('nav-challenges').click()
    await page.locator('[data-challenge="blank"]').click()
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByTestId('save-code').click(),
    ])
    expect(await readFile(await download.path(), 'utf8')).toContain('export default defineLab(')
    expect(errors).toEqual([])
    await page.close()
  })
})
