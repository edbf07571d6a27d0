import { readFile, truncate, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inDirectory, startTcpProxy } from '@lockstep/servers'
import { encodeLink } from '@lockstep/sim'
import type { Page } from 'playwright-core'
import { describe, expect, onTestFinished, test } from 'vitest'
import { labNamed } from '../../../src/areas.ts'
import { judgeSaved } from '../../../src/live/verdict/judge-saved.ts'
import { builtPage, startServer } from '../../../src/server/server.ts'
import { en } from '../../../src/texts/en.ts'
import { savedRun } from '../../../src/texts/saved-run.ts'
import { drawSeldom, findChromium, Playground } from '../browser.ts'
import { open, openTool, switchTo, traceHash, type, verdict } from '../lab.ts'
import { finalVerdict } from '../offered-commands.ts'
import { act, more, participant } from '../stage.ts'
import { serveStatic } from '../static-host.ts'

const secret = 'the-secret-of-this-test'
const guestName = '<b>张三'

/** One item and the conditional update, so that only a fault can oversell it. */
function safeShop(): string {
  const { scenario } = labNamed('shop').experiments.find(({ id }) => id === 'shop-oversold')
  const config = { ...scenario.config, stock: 'conditional', accounts: 3 }
  return encodeLink({ ...scenario, config, work: { script: [], timeoutMs: 3_000 }, healMs: 10 })
}

async function visit(playground: Playground, url: string, errors: string[]): Promise<Page> {
  const page = await playground.newPage()
  // On busy cores, processes take long to start.
  page.setDefaultTimeout(120_000)
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(url)
  await drawSeldom(page)
  return page
}

async function save(host: Page): Promise<string> {
  await open(host, 'share')
  const [download] = await Promise.all([
    host.waitForEvent('download'),
    host.getByTestId('save-run').click(),
  ])
  return readFile(await download.path(), 'utf8')
}

/** The parts of the design are listed, and the Code tab is offered. */
async function showsWhatRuns(page: Page): Promise<void> {
  await open(page, 'setup')
  await openTool(page, 'pictures')
  await page.getByTestId('what-runs').getByText('WHERE n > 0').first().waitFor()
  await page.getByTestId('tab-code').waitFor()
}

/** The stock's database comes back from an empty disk with its first item, which is sold already. */
async function oversell(guest: Page): Promise<void> {
  const listed = (text: string) => guest.getByTestId('live-actions').getByText(text).waitFor()
  await type(guest, 'buy 1')
  await listed('buyer 1 buys →')
  await act(guest, 'stock', 'Kill')
  await participant(guest, 'stock', 'down').waitFor()
  await more(guest, 'stock', /empty disk/)
  await listed('empty disk')
  await type(guest, 'buy 2')
  await listed('buyer 2 buys')
}

/** Resolves with the file that the host saves after the server has gone without a word. */
async function teach(errors: string[]): Promise<string> {
  const server = await startServer({
    host: '127.0.0.1',
    port: 0,
    page: builtPage,
    live: true,
    secret,
  })
  const playground = await Playground.on(server)
  const proxy = await startTcpProxy(server.port)
  try {
    const url = `http://127.0.0.1:${proxy.port}/?view=lab`
    const host = await visit(playground, `${url}&experiment=shop-lock#secret=${secret}`, errors)
    await traceHash(host)
    await host.goto(`${url}#${safeShop()}`)
    await drawSeldom(host)
    await traceHash(host)
    await switchTo(host, 'live')
    await open(host, 'share')
    await host.getByTestId('link-act').click()
    const link = await host.getByTestId('url-act').inputValue()
    const guest = await visit(playground, link, errors)
    await guest.getByTestId('guest-name').fill(guestName)
    await guest.keyboard.press('Enter')
    await guest.locator('[data-testid=verdict-line][data-stage]').waitFor()
    await showsWhatRuns(guest)
    await oversell(guest)
    await finalVerdict(host)
    expect(await save(host)).toContain('"stage":"final"')

    proxy.cut()
    await host.getByText(en.stage.lost).waitFor()
    const text = await save(host)
    await switchTo(host, 'simulated')
    await open(host, 'share')
    await host.getByText(savedRun.saveLast).waitFor()
    expect(await save(host)).toBe(text)
    const visitor = await guest.evaluate('localStorage.getItem("lockstep.visitor")')
    const secrets = [secret, link.split('key=')[1], visitor, tmpdir(), process.cwd(), '127.0.0.1']
    expect(secrets.filter((one) => text.includes(one))).toEqual([])
    return text
  } finally {
    await proxy.close()
    await playground.end()
  }
}

describe.skipIf(!findChromium())('a saved live run', { timeout: 300_000 }, () => {
  test("shows in another browser, without a server, how a guest's fault oversold the shop", async () => {
    const errors: string[] = []
    const text = await teach(errors)
    expect((await judgeSaved([text]))?.verdict).toMatchObject({ by: 'nothing oversold' })

    const site = await Playground.on(await serveStatic())
    onTestFinished(() => site.end())
    const page = await visit(site, `${site.url}?view=lab&experiment=raft-election`, errors)
    await traceHash(page)
    const picker = page.locator('.share input[type=file]')
    const pick = (name: string, content: string) =>
      picker.setInputFiles({ name, mimeType: 'application/jsonl', buffer: Buffer.from(content) })
    await pick('cut', text.slice(0, 5_000))
    await page.getByText(savedRun.damaged('cut', 1)).waitFor()
    await pick('next', text.replace('"v":2', '"v":3'))
    await page.getByText(savedRun.newer('next')).waitFor()
    await inDirectory(async (directory) => {
      const path = join(directory, 'huge')
      await writeFile(path, text)
      await truncate(path, 257 << 20)
      await picker.setInputFiles(path)
      await page.getByText('huge is too large').waitFor()
    })

    await pick('shop-live-run.jsonl', text)
    await verdict(page, 'violated').waitFor()
    await showsWhatRuns(page)
    const deeds = page.getByTestId('live-actions').getByRole('button', { name: `${guestName} #1` })
    expect(await deeds.count()).toBe(4)
    await deeds.filter({ hasText: 'is killed' }).click()
    await participant(page, 'stock', 'down').waitFor()

    await page.getByTestId('replay').click()
    await page.getByText(/^Found: /).waitFor()
    await page.getByTestId('replay').click()
    await traceHash(page)
    await verdict(page, 'violated').waitFor()
    expect(errors).toEqual([])
  })
})
