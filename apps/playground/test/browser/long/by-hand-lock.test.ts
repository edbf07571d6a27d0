import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { User, worlds } from '../by-hand.ts'
import { open } from '../lab.ts'

async function sellAsStaleHolder(user: User) {
  await user.switchLoad('off')
  await user.answerTo(await user.press('n1', 'Lock'))
  await user.answerTo(await user.press('n1', 'Read'))
  await user.act('n1', 'Pause')
  await user.answerTo(await user.press('n2', 'Lock'))
  await user.answerTo(await user.press('n2', 'Read'))
  await user.answerTo(await user.press('n2', 'Sell'))
  // The pause ends by itself, before or after these steps.
  await user.page.locator('[data-participant=n1]:not([data-status=paused])').first().waitFor()
  return await user.press('n1', 'Sell')
}

describe.skipIf(!findChromium())('a user is a stale lock holder', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test.for(worlds)('a seat is sold twice, %s', async (world) => {
    const user = await User.open(playground, 'lock', world)
    await user.answerTo(await sellAsStaleHolder(user))
    await user.sentence.getByText(/sold twice.*expired/).waitFor()
    await user.card('db').getByText('you, at App 1').waitFor()
    await user.finish()
  })

  test.for(worlds)('a database that checks tokens refuses the late write, %s', async (world) => {
    const user = await User.open(playground, 'lock', world, async (early) => {
      await open(early.page, 'setup')
      await early.page.getByLabel('The database checks a fencing token').click()
      await early
        .card('db')
        .getByText(/token ≥/)
        .waitFor()
    })
    const sale = await sellAsStaleHolder(user)
    expect(await user.answerTo(sale, 'fail')).toContain('refused an old token')
    await user.sentence.getByText(/refused the late write of App 1/).waitFor()
    await user.expectSuggestionDone()
    await user.finish()
  })
})
