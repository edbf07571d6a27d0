import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { AxeResults } from 'axe-core'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { builtPage, startServer } from '../../../src/server/server.ts'
import { drawSeldom, findChromium, Playground } from '../browser.ts'
import { goLive, openTool } from '../lab.ts'
import { act, participant } from '../stage.ts'

describe.skipIf(!findChromium())('the architecture of a composed lab', () => {
  let playground: Playground

  beforeAll(async () => {
    const labFile = join(import.meta.dirname, '../../composed-lab.ts')
    const options = { host: '127.0.0.1', port: 0, page: builtPage, live: true, labFile }
    playground = await Playground.on(await startServer(options))
  })

  afterAll(() => playground.end())

  test.each([1440, 390])('opens a group and crashes a node, at %i px', async (width) => {
    const { page, errors } = await playground.open('?view=lab&experiment=composed&at=1000', width)
    onTestFinished(() => page.close())
    await openTool(page, 'pictures')
    await page.getByRole('button', { name: 'Slowest' }).click()
    await page.getByTestId('waterfall').getByRole('link', { name: 'raft' }).waitFor()
    const cards = page.getByTestId('system')
    expect(await cards.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0)
    await page.evaluate(
      await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'),
    )
    expect(
      (await page.evaluate<AxeResults>("axe.run('.pictures, .lab-picture')")).violations,
    ).toEqual([])

    // Until a Tab, Enter is a shortcut of the page.
    await page.keyboard.press('Tab')
    await page.getByRole('button', { name: 'Raft', exact: true }).press('Enter')
    await page.locator('.pictures [data-node=r5]').waitFor()
    expect(await page.locator('.pictures [data-node]').count()).toBe(5)
    await page.getByTestId('logs').getByText('its term').waitFor({ state: 'attached' })
    await page.keyboard.press('Enter')
    await page.locator('[data-group=raft] button:focus').waitFor()

    await act(page, 'z1', 'Kill')
    await page.getByRole('group', { name: 'ZooKeeper' }).getByText('2 of 3 available').waitFor()
    await act(page, 'z1', 'Restart')
    await participant(page, 'z1', 'up').waitFor()
    expect(errors).toEqual([])
  })

  test('follows the requests of a live cluster', async () => {
    const { page, errors } = await playground.open('?view=lab&experiment=composed')
    onTestFinished(() => page.close())
    // On busy cores, processes take long to start.
    page.setDefaultTimeout(90_000)
    await drawSeldom(page)
    await goLive(page)
    await page.locator('[data-card=z1] .leader').first().waitFor()
    await openTool(page, 'pictures')
    await page.getByTestId('waterfall').getByRole('link', { name: 'zookeeper' }).waitFor()
    await page.locator('[data-standing=provisional]').waitFor()
    expect(errors).toEqual([])
  })
})

/** The rectangle of each participant, with what is wrong with it. */
const placesOnStage = `Array.from(document.querySelectorAll('.lab-picture [data-participant]'), (button) => {
  const { x, y, width, height, right, bottom } = button.getBoundingClientRect()
  const stage = button.closest('.architecture').getBoundingClientRect()
  const card = button.closest('.server-card')
  const isWhole = x >= stage.x && y >= stage.y && right <= stage.right && bottom <= stage.bottom
  const sizes = Array.from(card.querySelectorAll(':not(.participant *)'), (one) => parseFloat(getComputedStyle(one).fontSize))
  const problems = [
    !isWhole && 'cut off',
    !button.contains(document.elementFromPoint(x + width / 2, y + height / 2)) && 'out of sight',
    card.scrollHeight > card.clientHeight + 1 && 'overflows',
    Math.min(...sizes) < 12 && 'small type',
  ]
  return { id: button.dataset.participant, place: [x - stage.x, y - stage.y, width, height], problems: problems.filter(Boolean) }
})`

interface Place {
  readonly id: string
  readonly place: readonly number[]
  readonly problems: readonly string[]
}

/** The participants' places, which must be the same in each of ten samples. */
async function steadyPlaces(page: Page): Promise<readonly Place[]> {
  const first = await page.evaluate<Place[]>(placesOnStage)
  expect(first.filter(({ problems }) => problems.length > 0)).toEqual([])
  for (let sample = 0; sample < 10; sample++) {
    await page.waitForTimeout(200)
    expect(await page.evaluate(placesOnStage)).toEqual(first)
  }
  return first
}

describe.skipIf(!findChromium())('the cards of services and stores', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test.for([
    ['lock', 9],
    ['tx', 6],
    ['idgen', 4],
    ['shop', 3],
  ] as const)('of %s are whole and stand still, simulated and live', async ([lab, servers]) => {
    const { page, errors } = await playground.open(`?view=lab&lab=${lab}`)
    onTestFinished(() => page.close())
    page.setDefaultTimeout(90_000)
    await page.setViewportSize({ width: 1366, height: 768 })
    await drawSeldom(page)
    const working = page.locator('.server-links path').first()
    await working.waitFor({ state: 'attached' })
    const simulated = await steadyPlaces(page)
    expect(simulated).toHaveLength(servers)

    await goLive(page)
    await working.waitFor({ state: 'attached' })
    const live = await steadyPlaces(page)
    expect(live).toEqual(simulated)
    await act(page, live[0]?.id ?? '', 'Kill')
    await page.locator('.server-card[data-condition=down]').waitFor()
    expect(await steadyPlaces(page)).toEqual(live)

    await page.setViewportSize({ width: 390, height: 720 })
    await page.waitForFunction(`${placesOnStage}.every(({ place }) => place[2] < 195)`)
    expect(await steadyPlaces(page)).toHaveLength(servers)
    expect(errors).toEqual([])
  })
})
