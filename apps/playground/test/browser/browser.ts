import { existsSync } from 'node:fs'
import { isAvailable } from '@lockstep/servers'
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core'
import { builtPage, type RunningServer, startServer } from '../../src/server/server.ts'

export { loadedKilobytes, shownStep } from './first-step.ts'

const executablePath = process.env['LOCKSTEP_CHROMIUM'] ?? '/usr/bin/chromium'

/** A busy machine can take over half a minute to open a lab. */
const waitMsMax = 90_000

/** This list replaces that of Playwright. */
const disabledFeatures = [
  // Each new window would render the popups of its address bar, which costs more than half as much as our page.
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'WebUIOmniboxFullPopup',
  // These use the network.
  'AimEnabled',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PreconnectToSearch',
  // These disturb automation.
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'PaintHolding',
]

/** Whether Chromium is installed. Without it the tests are skipped, unless they are required. */
export function findChromium(): boolean {
  return isAvailable('chromium', existsSync(executablePath), "Debian's chromium brings it.")
}

/** Waits until the page has drawn its next frame. */
export async function drawn(page: Page): Promise<void> {
  await page.locator('body').evaluate(
    ({ ownerDocument: { defaultView: view } }) =>
      new Promise((resolve) => {
        view?.requestAnimationFrame(() => view.setTimeout(resolve))
      }),
  )
}

/**
 * Lets the page draw five frames a second. A live cluster is animated without a pause, which takes a whole core
 * from its nodes where there is no GPU.
 */
export async function drawSeldom(page: Page): Promise<void> {
  await page.evaluate(`{
    const request = requestAnimationFrame.bind(window)
    window.requestAnimationFrame = (draw) => setTimeout(() => request(draw), 200)
  }`)
}

/** The server of the page. */
type Host = Pick<RunningServer, 'url' | 'close'>

/** The served playground, and a browser for it. */
export class Playground {
  readonly #server: Host
  readonly #browser: Browser

  private constructor(server: Host, browser: Browser) {
    this.#server = server
    this.#browser = browser
  }

  /**
   * Serves the page as `lockstep play` does. The page must be built. Without `live` the page cannot
   * start processes.
   */
  static async start(live = true): Promise<Playground> {
    // A cluster that outlived its test would take the cores from the next one.
    const options = { host: '127.0.0.1', port: 0, page: builtPage, live, lingerMs: 0 }
    return Playground.on(await startServer(options))
  }

  /** Starts a browser for a page that is served already. `end` closes its host too. */
  static async on(server: Host): Promise<Playground> {
    const browser = await chromium.launch({
      executablePath,
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        `--disable-features=${disabledFeatures.join()}`,
      ],
    })
    return new Playground(server, browser)
  }

  get url(): string {
    return this.#server.url
  }

  /** An empty tab with an empty cache. */
  async newPage(width = 1440): Promise<Page> {
    const page = await this.#browser.newPage({ viewport: { width, height: 900 } })
    page.setDefaultTimeout(waitMsMax)
    return page
  }

  /** An empty tab on an emulated phone. */
  async newPhone(): Promise<Page> {
    const viewport = { width: 390, height: 720 }
    const page = await this.#browser.newPage({ viewport, isMobile: true, hasTouch: true })
    page.setDefaultTimeout(waitMsMax)
    return page
  }

  /** A browser profile, whose tabs share their storage. */
  async newContext(): Promise<BrowserContext> {
    const context = await this.#browser.newContext()
    context.setDefaultTimeout(waitMsMax)
    return context
  }

  /** Opens the page for the first time. `errors` collects its errors and warnings. */
  async open(
    query = '?view=lab&experiment=raft-election',
    width = 1440,
  ): Promise<{ readonly page: Page; readonly errors: readonly string[] }> {
    const page = await this.newPage(width)
    const errors: string[] = []
    page.on('pageerror', (error) => errors.push(error.message))
    page.on('console', (message) => {
      if (message.type() === 'error' || message.type() === 'warning') errors.push(message.text())
    })
    await page.goto(`${this.#server.url}${query}`)
    return { page, errors }
  }

  async end(): Promise<void> {
    await this.#browser.close()
    await this.#server.close()
  }
}
