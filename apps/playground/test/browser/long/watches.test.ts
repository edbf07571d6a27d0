import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { openTool, traceHash, unfold } from '../lab.ts'

describe.skipIf(!findChromium())('a watch on the page', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('shows its value as time moves, stops the player, outlives a reload, and says what is wrong', async () => {
    const { page, errors } = await playground.open('?experiment=raft-election&view=lab')
    await traceHash(page)
    await unfold(page, 'watches')
    const input = page.getByTestId('watch-input')
    const value = page.getByTestId('watch-value')
    const leads = "nodes.![value.role].?[#this == 'leader'].length == 1"
    await input.fill(leads)
    await page.getByTestId('watch-add').click()
    await value.filter({ hasText: 'false' }).waitFor()
    await page.getByRole('button', { name: `Stop when this becomes true: ${leads}` }).click()

    await page.getByTestId('clock').click()
    await page.keyboard.press('.')
    await value.filter({ hasText: 'true' }).waitFor()
    const stopped = await page.getByTestId('clock').textContent()
    await page.locator('[data-role="leader"]').waitFor()
    await page.keyboard.press('ArrowLeft')
    await value.filter({ hasText: 'false' }).waitFor()
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press(',')
    expect(await page.getByTestId('clock').textContent()).toBe(stopped)

    await page.keyboard.press('Home')
    await page.getByTestId('play-button').click()
    await page.getByText(`Stopped: ${leads}`).waitFor()
    expect(await page.getByTestId('clock').textContent()).toBe(stopped)

    await input.fill('nodes.n1.term >')
    await input.press('Enter')
    await page.getByTestId('watch-problem').filter({ hasText: 'column 16' }).waitFor()

    await openTool(page, 'events')
    // The address takes the moment at which the player stopped, so the watch is still true.
    const at = String(
      Number(await page.getByTestId('scrubber').getAttribute('aria-valuenow')) / 1000,
    )
    await page.waitForURL((url) => url.searchParams.get('at') === at)
    await page.reload()
    await traceHash(page)
    await value.filter({ hasText: 'true' }).waitFor()
    expect(await page.getByTestId('watches').locator('code').textContent()).toBe(leads)
    expect(errors).toEqual([])
    await page.close()
  })

  test("travels in the link unless it is too long, and stays out of the reader's storage", async () => {
    const query = '?experiment=raft-election&view=lab'
    const { page } = await playground.open(query)
    const [long, term] = [`'${'长'.repeat(250)}'`, 'nodes.n1.term > 0']
    await unfold(page, 'watches')
    for (const text of [long, term]) {
      await page.getByTestId('watch-input').fill(text)
      await page.getByTestId('watch-add').click()
    }
    await page.getByRole('button', { name: `Stop when this becomes true: ${term}` }).click()
    await page.waitForURL((url) => url.searchParams.get('watches')?.includes('true') === true)

    const { page: reader, errors } = await playground.open(new URL(page.url()).search)
    await reader.getByRole('button', { name: `Do not stop for: ${term}` }).waitFor()
    expect(await reader.getByTestId('watches').locator('code').allTextContents()).toEqual([term])
    await reader.goto(`${playground.url}${query}`)
    await traceHash(reader)
    expect(await reader.getByTestId('watches').count()).toBe(0)
    expect(errors).toEqual([])
    await Promise.all([page.close(), reader.close()])
  })
})
