import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Playground } from '@lockstep/playground/browser'
import { builtPage } from '@lockstep/playground/server'

/** What a browser loads for a lesson that runs without a server. */
export interface LessonLoad {
  /** Everything together, compressed by gzip. */
  readonly kilobytes: number
  /** From the beginning of the navigation until the first step stands in its run. The median of some loads. */
  readonly readyMs: number
}

const loads = 5
const ready = '.moments button'
/** Runs in the page, whose content security policy forbids the `eval` of `waitForFunction`. */
const whenReady = `new Promise((resolve) => {
  const look = () => document.querySelector('${ready}') ? resolve(performance.now()) : requestAnimationFrame(look)
  look()
})`

/** Opens a lesson with an empty cache, and adds up the files that the page and its worker load. */
export async function measureLoad(playground: Playground, experiment: string): Promise<LessonLoad> {
  const files = new Set(['/index.html'])
  const times: number[] = []
  for (let load = 0; load < loads; load++) {
    const { page } = await playground.open(`?session=worker&experiment=${experiment}`)
    const [readyAt] = await Promise.all([
      page.evaluate<number>(whenReady),
      page.locator(ready).first().waitFor({ state: 'attached' }),
    ])
    times.push(readyAt)
    await page.waitForLoadState('networkidle')
    const loaded = 'performance.getEntriesByType("resource").map(({ name }) => name)'
    const lists = [
      page.evaluate<string[]>(loaded),
      ...page.workers().map((one) => one.evaluate<string[]>(loaded)),
    ]
    const urls = [
      ...(await Promise.all(lists)).flat(),
      ...page.workers().map((worker) => worker.url()),
    ]
    for (const url of urls) files.add(new URL(url).pathname)
    await page.close()
  }
  return {
    kilobytes: [...files].reduce((sum, file) => sum + kilobytes(file), 0),
    readyMs: times.toSorted((a, b) => a - b)[Math.floor(loads / 2)] ?? Number.NaN,
  }
}

function kilobytes(file: string): number {
  return gzipSync(readFileSync(join(builtPage, file)), { level: 9 }).length / 1000
}
