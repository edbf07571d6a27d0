import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { Playground } from './browser.ts'
import { showStep } from './show-step.ts'

/**
 * Takes screenshots of steps of lessons:
 * `npm run screenshots:lessons -- FOLDER lock-pause:3,6 raft-election:2`. `--lang`, `--width`, `--height`,
 * `--theme` and `--view` choose the appearance.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    lang: { type: 'string', default: 'en' },
    width: { type: 'string', default: '1440' },
    height: { type: 'string', default: '900' },
    theme: { type: 'string', default: 'light' },
    view: { type: 'string', default: 'lesson' },
  },
})
const [folder, ...lessons] = positionals
if (folder === undefined || lessons.length === 0)
  throw new Error('Give a folder, and then LESSON:STEP.')
const { lang, width, height, theme, view } = values

const playground = await Playground.start()
try {
  const { page, errors } = await playground.open('', Number(width))
  await page.setViewportSize({ width: Number(width), height: Number(height) })
  await page.emulateMedia({
    colorScheme: theme === 'dark' ? 'dark' : 'light',
    reducedMotion: 'reduce',
  })
  for (const lesson of lessons) {
    const [experiment = '', steps = '1'] = lesson.split(':')
    for (const step of steps.split(',')) {
      await showStep(page, { lang, view, experiment, step })
      const path = join(resolve(folder), `${experiment}-${step}-${width}-${lang}.png`)
      await page.screenshot({ path })
      console.log(path)
    }
  }
  for (const error of errors) console.error(error)
} finally {
  await playground.end()
}
