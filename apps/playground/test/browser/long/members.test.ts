import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { drawSeldom, findChromium, Playground } from '../browser.ts'
import { verdict } from '../lab.ts'
import { act, more } from '../stage.ts'

const leader = '[data-node][data-role="leader"][data-status="up"]'

describe.skipIf(!findChromium())('the members of a live cluster', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test('come and go by keyboard and by menu, and a removal that would cost the majority is refused', async () => {
    const { page, errors } = await playground.open('')
    await drawSeldom(page)
    await page.getByTestId('way-live').click()
    // The first page has a leader too.
    await page.getByTestId('lab-picture').waitFor()
    await page.locator(leader).waitFor()
    const add = page.getByTestId('add-node')
    const newcomer = page.locator('[data-node="n4"]')
    expect(await page.locator('[data-node]').count()).toBe(3)

    await add.focus()
    expect(await add.textContent()).toBe('Add a node')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Adding n4…' }).waitFor()
    await page.getByText('n4 runs, has caught up, and votes.').waitFor()
    await newcomer.and(page.locator('[data-role="follower"][data-status="up"]')).waitFor()
    expect(await newcomer.ariaSnapshot()).toMatch(/button "n4, follower, term \d+"/)
    await page.getByRole('button', { name: 'Add a node' }).waitFor()
    expect(await add.and(page.locator(':focus')).count()).toBe(1)

    await newcomer.focus()
    await page.keyboard.press('Enter')
    for (const name of ['More…', 'Remove n4']) {
      await page.getByRole('menuitem', { name, exact: true }).focus()
      // The item keeps the focus while the cluster goes on.
      for (let steps = 0; steps < 5; steps++) {
        const clock = page.getByTestId('clock').first()
        const before = await clock.textContent()
        await expect.poll(() => clock.textContent()).not.toBe(before)
      }
      expect(await page.locator(':focus').allTextContents()).toEqual([name])
      await page.keyboard.press('Enter')
    }
    await page.getByText('n4 is no longer a member').waitFor()
    await newcomer.waitFor({ state: 'detached' })
    await page.getByRole('button', { name: 'Add a node' }).waitFor()

    await act(page, 'n2', 'Kill')
    await page.locator('[data-node="n2"][data-status="down"]').waitFor()
    await page.locator(leader).waitFor()
    await more(page, 'n3', 'Remove n3')
    await page.getByText('Without n3 too few voters run to commit anything').waitFor()
    expect(await page.locator('[data-node]').count()).toBe(3)
    await verdict(page, 'holds').waitFor()
    expect(errors).toEqual([])
    await page.close()
  })
})
