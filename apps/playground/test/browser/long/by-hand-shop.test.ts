import { afterAll, beforeAll, describe, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { User, worlds } from '../by-hand.ts'
import { choose, goLive, switchTo } from '../lab.ts'

async function raceForOneItem(user: User): Promise<void> {
  await user.switchLoad('off')
  await user.answerTo(await user.press('database', 'Stock 1'))
  await user.press('database', 'Two buy at once')
}

describe.skipIf(!findChromium())('two buyers want the one item', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test.for(worlds)('the first design takes two orders, and its repair one, %s', async (world) => {
    const user = await User.open(playground, 'shop', world)
    await raceForOneItem(user)
    const told = world === 'live' ? /2 orders for 1 item/ : /Oversold.*because one order checked/
    await user.sentence.getByText(told).waitFor()
    if (world === 'live') await user.do((page) => switchTo(page, 'simulated'))
    await user.do((page) => choose(page, 'design', 'conditional-update'))
    if (world === 'live') {
      await user.do(goLive)
      await user.sentence.and(user.page.locator(':not([data-is=starting])')).waitFor()
      await raceForOneItem(user)
    }
    await user.sentence.getByText(/1 order for 1 item/).waitFor()
    await user.expectSuggestionDone()
    await user.finish()
  })
})
