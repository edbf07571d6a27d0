import { run } from '@lockstep/sim'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { labs } from '../../../src/areas.ts'
import { findChromium, Playground } from '../browser.ts'
import { openTool, verdict } from '../lab.ts'
import { speakers } from '../speakers.ts'

/** The first violation of an experiment: its sentence, operations, and the time of the last response. */
async function proofOf(id: string) {
  for (const lab of labs) {
    const experiment = lab.experiments.find((one) => one.id === id)
    if (experiment === undefined) continue
    const { verdict: found, history } = await run(lab, experiment.scenario)
    const ids = found.is === 'violated' ? (found.operations ?? []) : []
    const answers = history.filter((event) => event.type === 'ok' && ids.includes(event.id))
    return { text: found.text, ids, seenAt: Math.max(...answers.map(({ at }) => at)) }
  }
  throw new Error(`there is no experiment ${id}`)
}

async function opened(page: Page): Promise<void> {
  await verdict(page, 'violated').waitFor()
}

/** Moves the pointer down just before the cursor, until it is over a bar with a text. */
async function pointAt(page: Page, text: string): Promise<void> {
  const box = await page.getByTestId('scrubber').boundingBox()
  if (box === null) throw new Error('the time line is not there')
  // The evidence has 15 % of its length as room on both sides, between the names and the margin.
  const x = box.x + 58 + (box.width - 74) * (1.15 / 1.3) - 3
  for (let y = box.y + 40; y < box.y + box.height; y += 6) {
    await page.mouse.move(x, y)
    const tip = await page.locator('.timeline .tooltip').allTextContents()
    if (tip.some((said) => said.includes(text))) return
  }
  throw new Error(`no bar says '${text}'`)
}

describe.skipIf(!findChromium()).each(speakers)('evidence in the language $language', (speaker) => {
  const { language, says } = speaker
  let playground: Playground
  const open = (id: string): ReturnType<Playground['open']> =>
    playground.open(`?lang=${language}&experiment=${id}&view=lab`)

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test.each(['raft-stale-read', 'ids-restart-forgetful', 'ids-worker-shared'])(
    'G goes to the answer that completes the contradiction of %s',
    async (id) => {
      const { seenAt } = await proofOf(id)
      const { page, errors } = await open(id)
      await opened(page)
      await openTool(page, 'events')
      await page.keyboard.press('g')
      const scrubber = page.getByTestId('scrubber')
      await scrubber.and(page.locator(`[aria-valuenow="${seenAt}"]`)).waitFor()
      expect(errors).toEqual([])
      await page.close()
    },
  )

  test('operations are bars that say what the judge says, and a click selects one', async () => {
    const { text } = await proofOf('raft-stale-read')
    const { page, errors } = await open('raft-stale-read')
    await opened(page)
    await page.getByTestId('verdict').click()
    await page.getByTestId('show-evidence').click()
    await pointAt(page, '2: get x → 1')
    const tip = await page.locator('.timeline .tooltip').textContent()
    expect(tip).toContain(says(text))
    await page.mouse.down()
    await page.mouse.up()
    await page.locator('.inspector .lead', { hasText: 'get x → 1' }).waitFor()
    expect(errors).toEqual([])
    await page.close()
  })

  test('the list of the evidence selects an operation by the keyboard', async () => {
    const { ids } = await proofOf('ids-restart-forgetful')
    const { page, errors } = await open('ids-restart-forgetful')
    await opened(page)
    await page.getByTestId('verdict').click()
    await page.locator(`.inspector [data-operation="${ids[0]}"]`).press('Enter')
    await page.locator('.inspector .lead', { hasText: 'snowflake' }).waitFor()
    await page.locator(`.inspector [data-operation="${ids[1]}"]`).waitFor()
    expect(errors).toEqual([])
    await page.close()
  })
})
