import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { Playground } from './browser.ts'
import { type PageView, views } from './views.ts'

const widths = [1440, 1280, 1024, 768]
const colours = ['dark', 'light'] as const
const languages = ['en', 'zh']

/**
 * Takes screenshots of the main views: `npm run screenshots -- [FOLDER] [--only NAME]`. Each view has one for
 * every width, colour scheme and language, such as `lesson-1440-dark-zh.png`.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string', multiple: true } },
})
const folder = resolve(positionals[0] ?? '.lockstep/screenshots')
const wanted = views.filter(({ name }) => values.only?.includes(name) ?? true)
if (wanted.length === 0) throw new Error(`Choose from: ${views.map(({ name }) => name).join(', ')}`)

const playground = await Playground.start()
try {
  for (const view of wanted) await picture(view)
} finally {
  await playground.end()
}
console.log(`The pictures are in ${folder}`)

async function picture({ name, query, shows, steps }: PageView): Promise<void> {
  for (const language of languages) {
    const address = `?lang=${language}&${query}`
    const { page } = await playground.open(address)
    for (const colorScheme of colours) {
      for (const width of widths) {
        await page.setViewportSize({ width, height: 900 })
        await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
        await page.evaluate(() => localStorage.clear())
        await page.goto(new URL(address, page.url()).href)
        await page.locator(shows).first().waitFor()
        await page.waitForLoadState('networkidle')
        await steps?.(page)
        const file = `${name}-${width}-${colorScheme}-${language}.png`
        await page.screenshot({ path: join(folder, file), animations: 'disabled' })
      }
    }
    await page.close()
  }
}
