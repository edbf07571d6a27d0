import { swarm, swarmScenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { lockLab } from '../../src/lab/lab.ts'

/** What each broken rule does to people, by the judge that finds it. */
test.each([
  ['fence-ignored', 'exclusion'],
  ['fence-only-on-writes', 'exclusion'],
  ['release-of-others', 'one holder'],
  ['time-from-answer', 'one holder'],
  ['redis-answers-early', 'one holder'],
  ['drift-ignored', 'one holder'],
  ['redis-votes-early', 'one holder'],
  ['used-after-loss', 'one holder'],
  ['extension-after-expiry', 'one holder'],
  ['newest-first', 'fairness'],
  ['herd', 'no herd'],
  ['lock-without-end', 'liveness'],
  ['vanished-waiter-kept', 'liveness'],
  ['tokens-restart', 'order of tokens'],
])('the flaw %s violates %s', async (flaw, by) => {
  const flawed = swarmScenario(lockLab, [flaw])
  const { violation } = await swarm(lockLab, flawed, { firstSeed: 0, runs: 300 })
  expect(violation?.verdict).toMatchObject({ is: 'violated', by })
})
