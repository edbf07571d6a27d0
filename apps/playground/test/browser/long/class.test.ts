import { startTcpProxy } from '@lockstep/servers'
import type { Page } from 'playwright-core'
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { builtPage, startServer } from '../../../src/server/server.ts'
import { en } from '../../../src/texts/en.ts'
import { drawSeldom, findChromium, Playground } from '../browser.ts'
import { choose, goLive, open, openTool, switchTo, traceHash, type, unfold } from '../lab.ts'

const secret = 'the-secret-of-this-test'

describe.skipIf(!findChromium())('a class', { timeout: 300_000 }, () => {
  let playground: Playground

  // A shared run outlives its pages, so each test has a server of its own.
  beforeEach(async () => {
    const options = { host: '127.0.0.1', port: 0, page: builtPage, live: true, secret }
    playground = await Playground.on(await startServer(options))
  })

  afterEach(() => playground.end())

  /** Each page is a browser profile of its own. */
  async function visit(url: string, errors: string[]): Promise<Page> {
    const page = await playground.newPage()
    // On busy cores, processes take long to start.
    page.setDefaultTimeout(120_000)
    page.on('pageerror', (error) => errors.push(error.message))
    await page.goto(url)
    await drawSeldom(page)
    return page
  }

  async function linkTo(owner: Page, right: 'watch' | 'act'): Promise<string> {
    await open(owner, 'share')
    await owner.getByTestId(`link-${right}`).click()
    return owner.getByTestId(`url-${right}`).inputValue()
  }

  /** Resolves with the outcome of a page's first operation. Without one, the error has what the console says. */
  async function operate(page: Page, line: string): Promise<string | null> {
    await type(page, line)
    const ended = page
      .getByTestId('console-output')
      .locator('[data-outcome]:not([data-outcome=invoke])')
    return ended.getAttribute('data-outcome').catch(async (cause) => {
      const said = await page.getByRole('region', { name: en.console.title }).innerText()
      throw new Error(`'${line}' got no outcome. The console says: ${said}`, { cause })
    })
  }

  test('shares the live shop: a guest buys and kills a leader, a viewer only sees it, and all get one verdict', async () => {
    const errors: string[] = []
    const owner = await visit(`${playground.url}?view=lab&lab=shop#secret=${secret}`, errors)
    await choose(owner, 'design', 'zookeeper-lock')
    // The manual's advice for a class: the load's buyers would compete with the students.
    await unfold(owner, 'load')
    await owner.getByRole('combobox', { name: 'Kind of load' }).selectOption({ label: 'None' })
    await openTool(owner, 'time')
    await owner.locator('.drawer').getByText('No client asks anything in this run.').waitFor()
    await goLive(owner)
    await owner.waitForURL(/live=/)
    expect(owner.url()).not.toContain(secret)
    await owner.reload()
    await drawSeldom(owner)
    const guest = await visit(await linkTo(owner, 'act'), errors)
    const viewer = await visit(await linkTo(owner, 'watch'), errors)
    await open(viewer, 'setup')
    await viewer.getByTestId('viewers').getByText('3 viewers').waitFor()

    await guest.getByTestId('guest-name').fill('<b>张三')
    await guest.keyboard.press('Enter')
    const leader = guest.locator('.server-mark.leader [data-participant]').first()
    await leader.waitFor()
    await operate(guest, 'buy 1')
    const victim = (await leader.getAttribute('data-participant')) ?? ''
    await leader.click()
    await guest
      .getByRole('menuitem', { name: /^Kill / })
      .first()
      .click()

    const deeds = viewer.getByTestId('live-actions').getByRole('button', { name: '<b>张三 #1' })
    await deeds.filter({ hasText: 'buyer 1 buys' }).waitFor()
    await deeds.filter({ hasText: 'is killed' }).waitFor()
    await viewer.locator(`[data-participant=${victim}][data-status=down]`).waitFor()
    expect(await viewer.getByTestId('console-input').count()).toBe(0)
    await viewer.locator(`[data-participant=${victim}]`).click()
    expect(await viewer.getByRole('menuitem').allInnerTexts()).toEqual(['More…'])
    await guest.getByTestId('verdict').click()
    await guest.getByTestId('stage').waitFor()
    expect(await guest.getByTestId('conclude').count()).toBe(0)

    await owner.getByTestId('verdict').click()
    await owner.getByTestId('conclude').click()
    const verdicts = await Promise.all(
      [owner, guest, viewer].map(async (page) => {
        const line = page.locator('[data-testid=verdict-line][data-stage=final]')
        return [await line.getAttribute('data-verdict'), await line.innerText()]
      }),
    )
    expect(verdicts).toEqual([0, 1, 2].map(() => ['holds', verdicts[0]?.[1]]))
    await open(owner, 'setup')
    await owner.getByTestId('end-live').dblclick()
    await owner.getByTestId('end-live').click()
    await viewer.getByText('The host has ended the live run.').waitFor()
    // Although it was reloaded, the page returns to the experiment, and not to a lesson.
    await switchTo(owner, 'simulated')
    await owner.waitForURL(/view=lab.*#\w{8}\./)
    expect(owner.url()).not.toContain('experiment=')
    expect(errors).toEqual([])
  })

  test('finds its run again after a lost connection, and the host finds it on the first page', async () => {
    const errors: string[] = []
    const owner = await visit(`${playground.url}#secret=${secret}`, errors)
    await owner.getByTestId('way-live').click()
    const link = new URL(await linkTo(owner, 'act'))
    const proxy = await startTcpProxy(Number(link.port))
    onTestFinished(() => proxy.close())
    link.port = String(proxy.port)
    const guest = await visit(link.href, errors)
    await guest.locator('[data-role=leader]').waitFor()
    proxy.cut()
    await guest.getByText(en.stage.lost).waitFor()
    proxy.heal()
    await guest.getByText(en.stage.lost).waitFor({ state: 'detached' })
    await open(guest, 'setup')
    await guest.getByTestId('viewers').getByText('2 viewers').waitFor()
    expect(await operate(guest, 'put back 1')).toBe('ok')

    await switchTo(guest, 'simulated')
    await traceHash(guest)
    await switchTo(guest, 'live')
    await guest.getByText('Only the host can start processes here.').waitFor()

    await owner.goto(playground.url)
    await owner.getByTestId('live-runs').getByRole('link').click()
    await owner.getByTestId('live-actions').getByText('put back = 1').waitFor()
    await open(owner, 'setup')
    await owner.getByTestId('end-live').click()
    await owner.getByTestId('live-ended').waitFor()
    await owner.reload()
    await owner.getByText('This live run has ended').waitFor()
    expect(errors).toEqual([])
  })
})
