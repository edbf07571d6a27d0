import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { User, worlds } from '../by-hand.ts'
import { goLive, open, switchTo, traceHash } from '../lab.ts'
import { more } from '../stage.ts'

describe.skipIf(!findChromium())('a user takes IDs', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test.for(worlds)('without the database, and then behind the clock, %s', async (world) => {
    const user = await User.open(playground, 'idgen', world)
    const { page, sentence } = user
    await sentence.getByText('Requests succeed').waitFor()
    expect(await user.answerTo(await user.press('n1', 'Take 1'))).toMatch(/→ \d+/)
    // The first segments are so small that their forecast is gone at once.
    await user
      .card('n1')
      .getByText(/([3-9]|\d\d)\d\d left/)
      .first()
      .waitFor()
    await user.act('db', 'Kill')
    await sentence.getByText(/\d+ IDs? \w+ left at .*, for about \d+ s/).waitFor()

    if (world === 'live') await user.do(() => switchTo(page, 'simulated'))
    const before = await traceHash(page)
    await user.do(() => open(page, 'setup'))
    await user.do(() => page.getByLabel('Kind of ID').selectOption('snowflake'))
    await traceHash(page, before)
    await page.keyboard.press('Escape')
    if (world === 'live') await user.do(goLive)
    await sentence.getByText('Requests succeed').waitFor()
    await user.answerTo(await user.press('n1', 'Take 1'))
    await user.do(() => more(page, 'n1', /back 2 s/))
    await sentence.getByText(/Generator 1.*(refused IDs|waited)/).waitFor()
    await user.press('n1', 'Take 1')
    await user.expectSuggestionDone()
    await user.finish()
  })
})
