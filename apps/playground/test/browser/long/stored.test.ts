import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { decodeLink } from '@lockstep/sim'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { labNamed, labs, tracedAreas } from '../../../src/areas.ts'
import { knobsAt } from '../../../src/page/guide/outcomes.ts'
import { locateSteps } from '../../../src/page/guide/positions.ts'
import { drawingOf } from '../../../src/page/pictures/drawing.ts'
import { fileOf, type StoredRun, unpack } from '../../../src/page/stored/format.ts'
import { builtPage } from '../../../src/server/server.ts'
import { experimentCards } from '../../../src/session/cards.ts'
import type { ExperimentCard, FromSession } from '../../../src/session/protocol.ts'
import { played } from '../../page/played.ts'
import { Page as Reader } from '../../session/page.ts'
import { findChromium, loadedKilobytes, Playground, shownStep } from '../browser.ts'
import { serveStatic } from '../static-host.ts'

const cards = experimentCards(labs, tracedAreas)
const kilobytesMax = 150

function pathOf(file: string): string {
  const lessons = join(builtPage, 'lessons')
  return join(lessons, readdirSync(lessons)[0] ?? '', file)
}

/** The messages of a run, without a suggested experiment, and with only the sentences whose facts occur in a text. */
function runIn(messages: readonly FromSession[], text: string): readonly FromSession[] {
  const used = (sentences: object) =>
    Object.fromEntries(
      Object.entries(sentences).filter(([code]) => text.includes(`"say":"${code}"`)),
    )
  return messages
    .filter(({ type }) => type !== 'welcome' && type !== 'progress')
    .map((message) => {
      if (message.type !== 'opened') return message
      const { names, sentences } = message.speech
      return {
        ...message,
        byHand: message.byHand && { ...message.byHand, suggestion: undefined },
        speech: { names, sentences: { en: used(sentences.en), zh: used(sentences.zh) } },
      }
    })
}

function storedOf(id: string): { readonly text: string; readonly stored: StoredRun } {
  const text = gunzipSync(readFileSync(pathOf(fileOf(id, 'run')))).toString()
  return { text, stored: unpack(JSON.parse(text) as StoredRun) }
}

/** Names the parts that a lesson's first step downloads. Lessons with the same parts load the same code. */
function downloadsOf(card: ExperimentCard): string {
  if (card.kind === 'traced') return 'traced calls'
  const [first] = card.steps
  const kinds = first?.pictures ?? card.staging.pictures ?? []
  const lab = labNamed(card.area)
  const { messages } = storedOf(card.id).stored
  const isComposed = messages.some((one) => one.type === 'opened' && one.system)
  return [
    ...kinds.map((kind) => drawingOf(kind, kinds, first)),
    kinds.length === 0 && `the pictures of ${card.area}`,
    lab.words.en.experiments[card.id]?.steps[first?.id ?? '']?.aside && 'an aside',
    knobsAt(card.staging.knobs ?? [], card.steps, 0).length > 0 && 'knobs',
    // Whether an ensemble is drawn depends on who takes part.
    isComposed && `the groups of ${card.id}`,
  ]
    .filter((part) => typeof part === 'string')
    .join(' and ')
}

const traced = cards.filter((card) => card.kind === 'traced')
const simulated = cards.filter((card) => card.kind === 'simulated')

test.each(traced)('the stored calls of $id equal those of a session', async (card) => {
  const { text, stored } = storedOf(card.id)
  const reader = new Reader()
  await reader.run({ type: 'trace', experiment: card.id })
  expect(stored.catalogue.experiments).toContainEqual(card)
  expect(stored.messages).toEqual(runIn(reader.messages, text))
})

test.each(simulated)('the stored run of $id equals that of a session', async (card) => {
  const { text, stored } = storedOf(card.id)
  expect(stored.catalogue.experiments).toContainEqual(card)
  const { page, run } = await played(card.scenario)
  expect(stored.messages).toEqual(runIn(page.messages, text))
  const places = locateSteps(run, card.steps)
  expect(
    stored.places.map(({ step: _step, names, ...rest }) => ({ ...rest, names: new Map(names) })),
  ).toEqual(places)
})

describe.skipIf(!findChromium())('a stored lesson', () => {
  let site: Playground

  beforeAll(async () => {
    site = await Playground.on(await serveStatic())
  })

  afterAll(() => site.end())

  /** A tab whose worker cannot start until `release` is called. */
  async function held(): Promise<{ readonly page: Page; readonly release: () => void }> {
    const page = await site.newPage()
    const { promise, resolve } = Promise.withResolvers<undefined>()
    await page.context().route(/\/worker-[^/]*\.js$/, async (route) => {
      await promise
      await route.continue()
    })
    return { page, release: () => resolve(undefined) }
  }

  // Chinese loads all that English does, and more.
  test.each([...Map.groupBy(cards, downloadsOf)])(
    'that has %s appears without a session, within its size',
    async (_, alike) => {
      const { page } = await held()
      const { files } = await shownStep(page, `${site.url}?lang=zh&experiment=${alike[0]?.id}`)
      const common = files.filter((file) => !/^(lessons|patterns)\//.test(file))
      expect(files.filter((file) => file.startsWith('lessons/'))).toHaveLength(2)
      const shared = loadedKilobytes(builtPage, common)
      const tooLarge = alike.flatMap(({ id, kind }) => {
        const own =
          statSync(pathOf(fileOf(id, 'run'))).size + statSync(pathOf(fileOf(id, 'zh'))).size
        const listing = loadedKilobytes(
          builtPage,
          kind === 'traced' ? [`patterns/zh/${id}.json`] : [],
        )
        const kilobytes = shared + own / 1000 + listing
        return kilobytes > kilobytesMax ? [[id, kilobytes]] : []
      })
      expect(tooLarge).toEqual([])
      await page.close()
    },
  )

  test('keeps a crash and two turns of knobs that come before the session', async () => {
    const { page, release } = await held()
    await page.goto(`${site.url}?experiment=lock-pause&step=8`)
    await page.locator('.knob .choice').first().waitFor()
    const choice = page.locator('.knob .choice').last()
    const slider = page.locator('.knob input').first()
    await page.locator('[data-participant]').first().click()
    await page.getByRole('menuitem', { name: /^Kill/ }).first().click()
    await choice.click()
    await slider.fill('0')
    const shown = await page.locator('.knob output').first().textContent()
    release()
    await page.waitForURL(/#./)
    await choice.and(page.locator('[aria-pressed="true"]')).waitFor()
    await page
      .locator('.knob output')
      .first()
      .getByText(shown ?? '', { exact: true })
      .waitFor({ state: 'detached' })
    expect(await slider.inputValue()).toBe('0')
    await expect
      .poll(() => JSON.stringify(decodeLink(new URL(page.url()).hash.slice(1))))
      .toContain('"crash"')
    await page.close()
  })

  test('changes its language, leads to the next lesson and back, all before the session', async () => {
    const { page } = await held()
    await page.goto(`${site.url}?experiment=raft-election&step=crash`)
    await page.getByRole('button', { name: '中文' }).click()
    const heartbeat = page.getByTestId('step').getByText('心跳').first()
    await heartbeat.waitFor()
    await page.getByTestId('onward').click()
    await page.waitForURL(/experiment=raft-log-replication/)
    await page.goBack()
    await heartbeat.waitFor()
    await page.close()
  })

  test('that is still on its way leads back to the page of its link', async () => {
    const page = await site.newPage()
    await page.goto(site.url)
    await page.getByTestId('continue').waitFor()
    await page.context().route(/\.(bin|js|json)$/, () => {})
    await page.getByTestId('way-see').click()
    await page.getByTestId('way-see').waitFor({ state: 'detached' })
    await page.goBack()
    await page.getByTestId('way-see').waitFor()
    await page.close()
  })

  test.each([
    ['is missing', { status: 404 }],
    ['is damaged', { body: '<!doctype html>' }],
  ])('that %s is run by the session', async (_, response) => {
    const page = await site.newPage()
    await page.route(/\.run\.bin$/, (route) => route.fulfill(response))
    await page.goto(`${site.url}?experiment=raft-election&step=leads`)
    await page.locator('[data-node="n3"][data-role="leader"]').waitFor()
    expect(await page.getByRole('alert').count()).toBe(0)
    await page.close()
  })

  test('opens at the time that its address names', async () => {
    const { page } = await site.open('?experiment=raft-election&at=777')
    await page.getByTestId('step').waitFor()
    await page.locator('.moments span').first().waitFor({ state: 'attached' })
    expect(new URL(page.url()).searchParams.get('at')).toBe('777')
    await page.getByTestId('to-lab').click()
    await page.locator('.track-scale').filter({ hasText: '777' }).waitFor()
    await page.close()
  })
})
