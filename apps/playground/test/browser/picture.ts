/** Captures the pictures of the README and the manual in each language: `npm run picture`, or with `-- NAME` only one. */
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { builtPage, startServer } from '../../src/server/server.ts'
import { recordAnimation } from './animation.ts'
import { Playground } from './browser.ts'
import { choose, open, openTool, traceHash, verdict } from './lab.ts'
import { showStep } from './show-step.ts'

type Language = 'en' | 'zh'

const docs = join(import.meta.dirname, '../../../../docs/pictures')

/** How long a run goes on before it has enough to show. */
const workMs = 6_000

/** Each picture by its file's name, with the way to it from the first page. */
const pictures: Readonly<Record<string, (page: Page, lang: Language) => Promise<void>>> = {
  map: (page) => page.locator('.hero-ring [data-role="leader"]').waitFor(),
  playground: (page, lang) => showStep(page, { lang, experiment: 'lock-pause', step: '7' }),
  async shop(page) {
    await page.getByTestId('way-shop').click()
    await choose(page, 'design', 'global-transaction')
    await choose(page, 'failure', 'pause')
    await choose(page, 'fence', 'false')
    await verdict(page, 'violated').waitFor()
    await page.getByTestId('setup').click()
    await page.locator('[data-testid=sentence][data-is=violated]').waitFor()
  },
  async compare(page, lang) {
    const before = await openLab(page, lang)
    await page.getByTestId('add-fault').click()
    await traceHash(page, before)
    await openTool(page, 'compare')
    await page.getByRole('button', { name: /ZooKeeper/ }).click()
    await page.locator('[data-testid=differences] [data-row=changes]').waitFor()
    await page.waitForTimeout(workMs)
  },
}

/** Opens a new experiment with its form, and returns its trace hash. */
async function openLab(page: Page, lang: Language): Promise<string> {
  await page.goto(new URL(`?lang=${lang}&view=lab&lab=raft`, page.url()).href)
  await open(page, 'setup')
  return traceHash(page)
}

/** The README's, with five nodes, so that a majority is left after a kill and a partition. */
async function animate(page: Page, lang: Language, path: string): Promise<void> {
  await page.clock.install()
  const before = await openLab(page, lang)
  await page.getByRole('radio', { name: '5', exact: true }).click()
  await traceHash(page, before)
  await page.getByTestId('setup').click()
  await recordAnimation(page, path)
}

async function capture(name: string, page: Page, lang: Language): Promise<void> {
  const stem = join(docs, `${name}${lang === 'zh' ? '.zh' : ''}`)
  const reach = pictures[name]
  if (reach === undefined) return animate(page, lang, `${stem}.gif`)
  await reach(page, lang)
  await page.screenshot({ path: `${stem}.png` })
}

const names = process.argv.slice(2)
for (const name of [...Object.keys(pictures), 'cluster']) {
  if (names.length > 0 && !names.includes(name)) continue
  for (const lang of ['en', 'zh'] as const) {
    // The page shows the server's settings, so they are those of `lockstep play`.
    const server = await startServer({ host: '127.0.0.1', port: 0, page: builtPage, live: true })
    const playground = await Playground.on(server)
    try {
      const { page } = await playground.open(`?lang=${lang}`)
      page.setDefaultTimeout(120_000)
      await capture(name, page, lang)
    } finally {
      await playground.end()
    }
  }
}
