import { startTcpProxy } from '@lockstep/servers'
import { Visitor } from '@lockstep/testing/visitor'
import type { Locator } from 'playwright-core'
import { expect, onTestFinished, test } from 'vitest'
import { builtPage, startServer } from '../../../src/server/server.ts'
import { en } from '../../../src/texts/en.ts'
import { staleVerdict } from '../../../src/texts/stale-verdict.ts'
import { drawSeldom, findChromium, Playground } from '../browser.ts'
import { type } from '../lab.ts'

const secret = 'the-secret-of-this-test'

/** Whether an element is on the screen, with nothing above its middle. */
function isInSight(locator: Locator): Promise<boolean> {
  return locator.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect()
    return element.contains(element.ownerDocument.elementFromPoint(x + width / 2, y + height / 2))
  })
}

test.skipIf(!findChromium())(
  'a student with a phone and a pasted link sees the cluster while typing, and learns when it is gone',
  { timeout: 300_000 },
  async () => {
    const options = { host: '127.0.0.1', port: 0, page: builtPage, live: true, secret }
    const server = await startServer(options)
    const playground = await Playground.on(server)
    onTestFinished(() => playground.end())
    const proxy = await startTcpProxy(server.port)
    onTestFinished(() => proxy.close())
    const host = await Visitor.connect(server.url)
    await host.ask({ type: 'go-live', lab: 'raft', nodes: 3, secret })
    const { run } = await host.sees('attached')
    const page = await playground.newPhone()
    page.setDefaultTimeout(120_000)
    const sees = async (locator: Locator): Promise<void> => {
      await expect.poll(() => isInSight(locator), { timeout: 60_000 }).toBe(true)
    }
    const verdict = (label: string) => page.getByTestId('verdict').getByText(label)

    await page.goto(`${server.url}%23secret=${secret}。`)
    await page.getByTestId('live-runs').waitFor()
    expect(page.url()).toBe(server.url)

    await page.goto(
      `http://127.0.0.1:${proxy.port}/?live=${run}%23key=${await host.issue('act')}）。`,
    )
    await drawSeldom(page)
    await sees(verdict(en.verdict.soFar))
    await type(page, 'put mine 1')
    await sees(page.getByTestId('console-output').locator('[data-outcome]'))
    await sees(page.getByTestId('console-input'))
    for (const node of ['n1', 'n2', 'n3'])
      await sees(page.locator(`.lab-stage [data-participant=${node}]`))

    proxy.cut()
    await sees(page.getByText(en.stage.lost))
    await sees(verdict(staleVerdict.lost))
    proxy.heal()
    await sees(verdict(en.verdict.soFar))
    // The form takes the place of the stage.
    await page.getByTestId('setup').click()
    void host.ask({ type: 'end-live' })
    await sees(page.getByTestId('live-ended'))
    await page.getByTestId('setup').click()
    await sees(verdict(staleVerdict.ended))
  },
)
