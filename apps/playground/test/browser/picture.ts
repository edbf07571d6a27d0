import { join } from 'node:path'
import { Playground } from './browser.ts'
import { choose, verdict } from './lab.ts'
import { showStep } from './show-step.ts'

const docs = join(import.meta.dirname, '../../../../docs')
const endings = [
  ['en', '.png'],
  ['zh', '.zh.png'],
] as const

/** Captures the shop, the home page and a step of a lesson for the README of each language: `npm run picture`. */
const playground = await Playground.start()
try {
  for (const [lang, ending] of endings) {
    const { page } = await playground.open(`?lang=${lang}`)
    await page.locator('.hero-node[data-is="leader"]').waitFor()
    await page.screenshot({ path: join(docs, `map${ending}`) })
    await page.getByTestId('way-shop').click()
    await choose(page, 'design', 'global-transaction')
    await choose(page, 'failure', 'pause')
    await choose(page, 'fence', 'false')
    await verdict(page, 'violated').waitFor()
    await page.getByTestId('system').waitFor()
    await page.screenshot({ path: join(docs, `shop${ending}`) })
    await showStep(page, { lang, experiment: 'lock-pause', step: '7' })
    await page.screenshot({ path: join(docs, `playground${ending}`) })
  }
} finally {
  await playground.end()
}
