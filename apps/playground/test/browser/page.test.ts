import { run } from '@lockstep/sim'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { labs } from '../../src/areas.ts'
import { en } from '../../src/texts/en.ts'
import { zh } from '../../src/texts/zh.ts'
import { drawSeldom, findChromium, Playground } from './browser.ts'
import { open, openTool, traceHash, type, verdict } from './lab.ts'

const [lab] = labs as [(typeof labs)[number]]
const { experiments } = lab
const experiment = experiments.find(({ id }) => id === 'raft-election')
const leader = '[data-node][data-role="leader"][data-status="up"]'

/** Steps forward through the run until an element is visible. */
async function walkUntil(page: Page, selector: string): Promise<void> {
  await openTool(page, 'events')
  const scrubber = page.getByTestId('scrubber')
  await scrubber.focus()
  while ((await page.locator(selector).count()) === 0) {
    const [now, most] = await Promise.all([
      scrubber.getAttribute('aria-valuenow'),
      scrubber.getAttribute('aria-valuemax'),
    ])
    if (now === most) throw new Error(`the run ended without ${selector}`)
    await page.keyboard.press('PageUp')
    const moved = scrubber.and(page.locator(`:not([aria-valuenow="${now}"])`))
    // A key is lost if the run opens again at that moment. So the test presses it again.
    await moved.waitFor({ timeout: 3_000 }).catch(() => scrubber.focus())
  }
}

/** Crashes the visible leader by a click. Returns its name. */
async function crashLeader(page: Page, texts = en): Promise<string> {
  const node = (await page.locator(leader).getAttribute('data-node')) ?? ''
  await page.locator(leader).click()
  await page.getByRole('menuitem', { name: texts.do.crash(node) }).click()
  return node
}

describe.skipIf(!findChromium())('the page', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('shows an election, takes a crash by a click, shows the next leader, writes a key and judges', async () => {
    const { page, errors } = await playground.open('?experiment=raft-election&view=lab')
    const before = await traceHash(page)
    await walkUntil(page, leader)
    const first = await crashLeader(page)
    await traceHash(page, before)
    await page.locator(`${leader}:not([data-node="${first}"])`).waitFor()
    await page.locator(`[data-node="${first}"][data-status="down"]`).waitFor()

    await type(page, 'put browser 42')
    await page.getByTestId('console-output').getByText('put browser = 42').waitFor()
    await verdict(page, 'holds').getByText('Linearizable').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('takes a change back and does it again by its buttons', async () => {
    const { page, errors } = await playground.open('?experiment=raft-election&view=lab')
    const before = await traceHash(page)
    await walkUntil(page, leader)
    await crashLeader(page)
    const crashed = await traceHash(page, before)
    await open(page, 'setup')
    await page.getByRole('button', { name: 'Undo', exact: true }).click()
    expect(await traceHash(page, crashed)).toBe(before)
    await page.getByRole('button', { name: 'Redo', exact: true }).click()
    expect(await traceHash(page, before)).toBe(crashed)
    expect(errors).toEqual([])
    await page.close()
  })

  // `class.test.ts` does this in English.
  test('goes live in Chinese: the same click crashes a process', async () => {
    const { page, errors } = await playground.open('?lang=zh')
    await drawSeldom(page)
    await page.getByTestId('way-live').click()
    await page.locator('[data-choice="world=live"][aria-pressed=true]').waitFor()
    await page.locator(leader).waitFor()
    const first = await crashLeader(page, zh)
    await page.locator(`[data-node="${first}"][data-status="down"]`).waitFor()
    await page.locator(`${leader}:not([data-node="${first}"])`).waitFor()
    await type(page, 'put browser 42')
    await page.getByTestId('console-output').getByText('put browser = 42').waitFor()
    await verdict(page, 'holds').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('runs a scenario by itself, in a worker, to the very trace that Node has', async () => {
    if (experiment === undefined) throw new Error('there is no such experiment')
    const { page, errors } = await playground.open(
      `?session=worker&experiment=${experiment.id}&view=lab`,
    )
    const expected = await run(lab, experiment.scenario)
    expect(await traceHash(page)).toBe(expected.traceHash)
    expect(errors).toEqual([])
    await page.close()
  })
})
