import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { drawSeldom, findChromium, Playground } from './browser.ts'
import { worlds } from './by-hand.ts'
import { goLive } from './lab.ts'
import { play } from './play.ts'
import { act, participant } from './stage.ts'

describe.skipIf(!findChromium())(
  'the sentence and the picture tell the truth about each action',
  () => {
    let playground: Playground

    beforeAll(async () => {
      playground = await Playground.start()
    })

    afterAll(() => playground.end())

    // `long/play.test.ts` has the other labs.
    test.for(worlds)('in the %s lab raft', (world) => play(playground, 'raft', world))

    test('from the first page, three clicks kill a leader, and the next one follows by itself', async () => {
      const { page, errors } = await playground.open('?lang=en')
      onTestFinished(() => page.close())
      await page.getByTestId('nav-lab').click()
      const sentence = page.getByTestId('sentence')
      const old = await sentence.getByText('is the leader').getAttribute('data-leader')
      await act(page, old, 'Kill')
      const told = await sentence.getByText('was elected leader').innerText()
      const next = await page
        .locator('[data-role=leader][data-status=up]')
        .getAttribute('data-node')
      expect(told).toMatch(new RegExp(`^${old} is down. ${next} was elected leader after`))
      expect(errors).toEqual([])
    })

    test('a paused live view returns to the present for an action, and a lost quorum is said', async () => {
      const { page, errors } = await playground.open('?view=lab&lab=zab')
      onTestFinished(() => page.close())
      page.setDefaultTimeout(90_000)
      await drawSeldom(page)
      await goLive(page)
      const sentence = page.getByTestId('sentence')
      await sentence.getByText('Requests succeed').waitFor()
      await page.getByTestId('play-button').click()
      await page.getByTestId('past').getByText('The cluster runs on').waitFor()
      await act(page, 'n1', 'Kill')
      await participant(page, 'n1', 'down').waitFor()
      expect(await page.getByTestId('follow').count()).toBe(0)
      await act(page, 'n2', 'Kill')
      await sentence.getByText(/there is no quorum. Nothing has succeeded for \d+ s/).waitFor()
      await page.getByTestId('verdict').getByText('Safe, but blocked').waitFor()
      expect(errors).toEqual([])
    })
  },
)
