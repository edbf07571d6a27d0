import { encodeLink } from '@lockstep/sim'
import { newExperiment } from '@lockstep/sim/internal'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { labNamed } from '../../../src/areas.ts'
import { drawn, findChromium, Playground } from '../browser.ts'
import { setSpeed, traceHash } from '../lab.ts'

const healMs = 4_000

describe.skipIf(!findChromium())('a playing run whose extension is late', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start(false)
  })

  afterAll(() => playground.end())

  /** Plays a short run in real time until its cursor stands. `passOn` gives the session the request, or another one. */
  async function playUntilWaiting() {
    const link = encodeLink({ ...newExperiment(labNamed('raft')), healMs })
    const { page, errors } = await playground.open(`?view=lab&session=worker&at=1900#${link}`)
    onTestFinished(() => page.close())
    const hash = await traceHash(page)
    await page.evaluate(`{
      const post = Worker.prototype.postMessage
      Worker.prototype.postMessage = function (request) {
        if (request.type !== 'extend') return post.call(this, request)
        window.passOn = (other) => post.call(this, { request: request.request, ...(other ?? request) })
      }
    }`)
    await setSpeed(page, 1)
    await page.getByTestId('play-button').click()
    await expect.poll(() => page.evaluate('typeof passOn')).toBe('function')
    const clock = page.getByTestId('clock')
    const clockMs = async () => 1000 * Number.parseFloat(await clock.innerText())
    await expect.poll(clockMs).toBeGreaterThanOrEqual(healMs - 1_000)
    for (let frames = 0; frames < 20; frames++) await drawn(page)
    expect(await clockMs()).toBe(healMs - 1_000)
    return { page, errors, hash, clockMs }
  }

  test('waits before the end of its load, and then plays on', async () => {
    const { page, errors, hash, clockMs } = await playUntilWaiting()
    await page.evaluate('passOn()')
    await traceHash(page, hash)
    await expect.poll(clockMs).toBeGreaterThan(healMs)
    expect(errors).toEqual([])
  })

  test('plays to its end if the extension is refused', async () => {
    const { page, hash } = await playUntilWaiting()
    // There is nothing to redo, so the session answers with a refusal.
    await page.evaluate(`passOn({ type: 'redo' })`)
    await page.getByTestId('play-button').getByText('Play').waitFor()
    expect(await traceHash(page)).toBe(hash)
  })
})
