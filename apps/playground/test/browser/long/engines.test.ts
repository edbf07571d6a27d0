import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { labs, tracedAreas } from '../../../src/areas.ts'
import { fileOf, type StoredRun } from '../../../src/page/stored/format.ts'
import { builtPage, startServer } from '../../../src/server/server.ts'
import { experimentCards } from '../../../src/session/cards.ts'
import type { ExperimentCard, FromSession } from '../../../src/session/protocol.ts'
import { findFirefox, startFirefox } from '../engines/firefox.ts'
import { graded, takeJourney } from '../engines/journey.ts'
import type { Tab } from '../engines/tab.ts'
import { findWebKit, startWebKit } from '../engines/webkit.ts'
import { serveStatic } from '../static-host.ts'

/** The hash of a simulated run, and all calls of a traced one. */
function outcomeOf(messages: readonly FromSession[]): object {
  return {
    traceHash: messages.find((message) => message.type === 'judged')?.traceHash,
    others: messages.filter(({ type }) => type === 'traced' || type === 'refused'),
  }
}

/** The build has run each lesson in Node, and stored its messages. */
function inNode({ id }: ExperimentCard): readonly FromSession[] {
  const lessons = join(builtPage, 'lessons')
  const file = join(lessons, readdirSync(lessons)[0] ?? '', fileOf(id, 'run'))
  return (JSON.parse(gunzipSync(readFileSync(file)).toString()) as StoredRun).messages
}

/** Runs a lesson in a worker of the page, which stays for the next one. */
async function inWorker(tab: Tab, card: ExperimentCard): Promise<readonly FromSession[]> {
  const script = readdirSync(join(builtPage, 'assets')).find((name) => name.startsWith('worker-'))
  const request =
    card.kind === 'traced'
      ? { type: 'trace', request: 1, experiment: card.id }
      : { type: 'open', request: 1, scenario: card.scenario }
  const text = await tab.evaluate(`new Promise((resolve, reject) => {
    const worker = (window.worker ??= new Worker('assets/${script}', { type: 'module' }))
    const kept = []
    worker.onerror = (event) => reject(new Error(event.message))
    worker.onmessage = ({ data }) => {
      if (['traced', 'judged', 'refused'].includes(data.type)) kept.push(data)
      if (['judged', 'refused'].includes(data.type)) resolve(JSON.stringify(kept))
    }
    worker.postMessage(${JSON.stringify(request)})
  })`)
  return JSON.parse(String(text)) as readonly FromSession[]
}

const engines = [
  { name: 'Firefox', isFound: findFirefox(), start: startFirefox },
  { name: 'WebKit', isFound: findWebKit(), start: startWebKit },
]

for (const { name, isFound, start } of engines) {
  describe.skipIf(!isFound)(`in ${name}`, { timeout: 300_000 }, () => {
    let tab: Tab
    let site: Awaited<ReturnType<typeof serveStatic>>

    beforeAll(async () => {
      site = await serveStatic()
      tab = await start()
    }, 120_000)

    afterAll(async () => {
      await site.close()
      await tab.close()
    }, 60_000)

    test('a newcomer gets through the static site', async () => {
      await expect(takeJourney(tab, site.url)).resolves.toBeUndefined()
    })

    test('a newcomer gets through the page of `lockstep play`', async () => {
      const server = await startServer({ host: '127.0.0.1', port: 0, page: builtPage, live: false })
      try {
        await expect(takeJourney(tab, server.url)).resolves.toBeUndefined()
      } finally {
        await server.close()
      }
    })

    test('an error that an answer causes in library code has the line of its call', async () => {
      const code = 'export function mayCommit() {\n  let n = 1\n  n += Math.random()\n  return n\n}'
      expect(await graded(tab, site.url, code)).toContain('Line 3')
    })

    test('every experiment has the run that it has in Node', async () => {
      // This screen neither animates nor simulates.
      await tab.open(`${site.url}?view=run`)
      for (const card of experimentCards(labs, tracedAreas))
        expect.soft(outcomeOf(await inWorker(tab, card)), card.id).toEqual(outcomeOf(inNode(card)))
    })
  })
}
