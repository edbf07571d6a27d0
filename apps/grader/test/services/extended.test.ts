import { describe, expect, test } from 'vitest'
import { Program } from '../../src/answer/program.ts'
import type { ExtendedRuns } from '../../src/grading/extended-search.ts'
import { grade } from '../../src/grading/grade.ts'
import type { Budget } from '../../src/grading/report.ts'
import { readGraderMessage } from '../../src/grading/report-schema.ts'
import { answers } from '../answers.ts'
import { challengeOf } from '../graded.ts'
import { type Answer, edited } from './edited.ts'
import { carelessKeys, leased, rareFailures, segments } from './rare-failures.ts'
import { unusualStructures } from './unusual-structures.ts'

const isLong = process.env['LOCKSTEP_LONG'] === '1'
const timeout = 600_000

/** Grades by one stored scenario without its faults, and then by the extended search. */
function searched([id, , code]: Answer, seed: number, budget: Budget, onProgress?) {
  const challenge = challengeOf(id)
  const runsOf = (program: Program) => {
    const { trials, strategies }: ExtendedRuns = challenge.runsOf(program)
    return {
      trials: trials.slice(0, 1).map(({ scenario }) => ({ scenario: { ...scenario, faults: [] } })),
      seeded: [],
      seeds: 0,
      strategies,
    }
  }
  return grade({ ...challenge, runsOf }, new Program(code), seed, onProgress, budget)
}

describe.for(isLong ? [1, 2, 3] : [1])('from seed %i', (seed) => {
  const wrong = [...carelessKeys, ...rareFailures].filter(
    ([, mistake]) =>
      isLong || /client \+ seq|commas|start of a name|empty row|16 bits/.test(mistake),
  )

  test.for(wrong)('%s is unsafe if it %s', { timeout }, async (answer) => {
    const report = await searched(answer, seed, { stepsMax: 1_000_000 })
    expect([report.result, report.tried.extended !== undefined]).toEqual(['unsafe', true])
    const sent = JSON.stringify({ report })
    expect(readGraderMessage(sent)).toMatchObject(JSON.parse(sent))
  })
})

const slowGossip = edited('reliable-broadcast', 'gossips every two seconds', '300', '2000')
const right: readonly Answer[] = [
  ...answers.flatMap(({ id, unusual }): Answer[] => [
    [id, 'is the solution', challengeOf(id).solution],
    [id, 'is unusual', unusual],
  ]),
  ...unusualStructures,
  leased('request'),
  segments('while'),
]

test.for([slowGossip, ...(isLong ? right : [])])(
  '%s passes if it %s',
  { timeout },
  async (answer) => {
    const { result, verdict, note } = await searched(answer, 1, {
      stepsMax: isLong ? 100_000 : 2_000,
    })
    expect({ result, verdict, note }).toEqual({ result: 'passed' })
  },
)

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
