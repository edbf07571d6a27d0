import { fileURLToPath } from 'node:url'
import type { History } from '@lockstep/process'
import { expect, onTestFinished, test } from 'vitest'
import { CheckerThread } from '../../src/live/verdict/checker-thread.ts'
import lab from './endless-lab.ts'

const labFile = fileURLToPath(new URL('./endless-lab.ts', import.meta.url))
const history: History = [{ type: 'invoke', at: 0, client: 'you', id: 1, op: {} }]

test('a checker that does not end is unknown, and the next one gets the whole history', {
  timeout: 120_000,
}, async () => {
  const thread = new CheckerThread({ lab, labFile })
  onTestFinished(() => thread.end())
  const count = () => thread.run(history, 1, { events: 1 })
  expect(await count()).toEqual({ is: 'holds', text: '1 events' })
  expect(await thread.run(history, 0, { events: 1 }, 100)).toMatchObject({
    is: 'unknown',
    by: 'endless',
    fact: { say: 'sim.checker-gave-up' },
  })
  expect(await count()).toEqual({ is: 'holds', text: '1 events' })
})
