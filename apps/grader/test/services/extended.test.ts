import { expect, test } from 'vitest'
import { edited } from './edited.ts'
import { rightAnswersPass, searched, timeout, wrongAnswersFail } from './extended-cases.ts'
import { carelessKeys, leased, rareFailures, slowGossip } from './rare-failures.ts'

/** Those that are found soonest. `long/extended.test.ts` has all answers. */
const sample = /client \+ seq|commas|start of a name|empty row|16 bits/

wrongAnswersFail(
  [...carelessKeys, ...rareFailures].filter(([, mistake]) => sample.test(mistake)),
  1,
)
rightAnswersPass([slowGossip], 2_000)

test('a seed and the steps repeat a timed search, which counts only faults of the task', async () => {
  const { tried } = await searched(leased('request'), 5, { timeMs: 150 })
  const again = await searched(leased('request'), 5, { stepsMax: tried.extended?.steps ?? 0 })
  expect(again.tried).toEqual(tried)
  for (const kind of ['crashes', 'partialWrites', 'stalls'])
    expect(tried.extended?.faults[kind]).toBeUndefined()
})

test('a violation is announced before its run is shrunk', async () => {
  const stages = new Set()
  const answer = edited('at-most-once', 'does not sync', 'await self.sync()', '')
  await searched(answer, 1, { stepsMax: 500_000 }, ({ stage }) => stages.add(stage))
  expect([...stages].slice(-2)).toEqual(['extended', 'shrinking'])
})

test.for([
  ['for a peer', "await self.ask(self.peers[0], 'Hello')", 'availability'],
  ['for ever', 'await new Promise(() => {})', 'progress'],
])('a node that waits %s after a restart makes no progress', { timeout }, async ([, wait, by]) => {
  const answer = edited(
    'unique-ids',
    'waits',
    "self.on('Next', async () => {",
    `const isRestarted = issued.value > 0\nself.on('Hello', () => {})\n$&\nif (isRestarted) ${wait}`,
  )
  const { result, verdict } = await searched(answer, 1, { stepsMax: 500_000 })
  expect({ result, verdict }).toMatchObject({ result: 'no-progress', verdict: { by } })
})
