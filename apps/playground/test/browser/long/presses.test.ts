import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { MonkeyTester } from '../monkey-tester.ts'

const presses = process.env['LOCKSTEP_LONG'] === '1' ? 150 : 25
/** A generous timeout, for busy machines. */
const timeout = 600_000
const seed = Number(process.env['LOCKSTEP_SEED'] ?? 1)

describe.skipIf(!findChromium())('whatever a person presses', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start(false)
  })

  afterAll(() => playground.end())

  test.for([1440, 1280, 1024, 768])(
    'the page has no error at a width of %d',
    { timeout },
    async (width) => {
      const { page, errors } = await playground.open('?view=lab&experiment=raft-election', width)
      await page.locator('[data-node="n1"]').waitFor()
      // A hit of the search may lead to the manual. A response without content keeps the page.
      await page.route(/\/api\/.*\.html/, (route) => route.fulfill({ status: 204 }))
      const presser = new MonkeyTester(page, seed + width)
      while (presser.done.length < presses && errors.length === 0) await presser.press()
      expect(errors, `LOCKSTEP_SEED=${seed}, after:\n${presser.done.join('\n')}`).toEqual([])
      await page.getByRole('banner').waitFor()
      await page.close()
    },
  )
})
