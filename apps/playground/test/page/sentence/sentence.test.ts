import type { Scenario } from '@lockstep/sim'
import { newExperiment } from '@lockstep/sim/internal'
import { expect, onTestFinished, test } from 'vitest'
import { labNamed } from '../../../src/areas.ts'
import { faultBands } from '../../../src/page/lab/player/fault-bands.ts'
import { Narrator } from '../../../src/page/lab/sentence/narrator.ts'
import { situationAt } from '../../../src/page/lab/sentence/situation.ts'
import { Page } from '../../session/page.ts'
import { played } from '../played.ts'

const faultMs = 4000
const toldMs = 7900

/** A Raft cluster under a light load, some seconds after its faults. */
async function after(faults: Scenario['faults'], nodes = 3) {
  const page = new Page()
  onTestFinished(() => page.end())
  const load = { clients: 1, fromMs: 3000, thinkMs: 200 }
  const scenario = { ...newExperiment(labNamed('raft')), nodes, load, faults, healMs: 8000 }
  const { run } = await played(scenario, page)
  const situation = situationAt(run, { row: run.rowAt(1000 * toldMs), at: 1000 * toldMs })
  return { run, situation, told: new Narrator(run.header).tell(situation, 'en') }
}

test('half of the nodes are no quorum', async () => {
  const faults = ['n1', 'n2'].map((node) => ({ do: 'crash', node, at: faultMs }) as const)
  const { situation } = await after(faults, 4)
  expect(situation.leadership).toMatchObject({ is: 'no-quorum', down: 2, voters: 4 })
})

test('a link that is cut in one direction does not count towards a quorum', async () => {
  const { situation } = await after([
    { do: 'crash', node: 'n3', at: faultMs },
    { do: 'cut', from: 'n1', to: 'n2', at: faultMs },
  ])
  expect(situation.leadership?.is).toBe('no-quorum')
})

test('an election is timed from the fault', async () => {
  const { run, situation } = await after([{ do: 'crash', node: '@leader', at: faultMs }])
  const elected = run.marks.findLast(
    (row) => run.trace.name[row] === 'became leader' && run.timeOf(row) < 1000 * toldMs,
  )
  expect(situation.succession?.after).toBe(run.timeOf(elected ?? -1) - 1000 * faultMs)
})

test.for([
  [2000, 'clock-ahead'],
  [-2000, 'clock-behind'],
] as const)('a clock that jumps by %i ms is told as %s', async ([jump, is]) => {
  const { situation } = await after([{ do: 'clock', node: 'n1', jump, at: faultMs }])
  expect(situation.change).toMatchObject({ is, nodes: ['n1'] })
})

test('a sentence that is too long keeps the last action, and drops the oldest fault', async () => {
  const { told } = await after(
    [
      { do: 'slow', from: 'n3', to: 'n4', by: 5, at: faultMs },
      { do: 'lose', from: 'n4', to: 'n5', share: 0.1, at: faultMs + 1 },
      { do: 'hold', from: 'n5', to: 'n3', at: faultMs + 2 },
      { do: 'crash', node: 'n1', at: faultMs + 3 },
    ],
    5,
  )
  expect(told).toMatch(/^n1 is down/)
  expect(told).not.toMatch('slow')
})

test('an action during an election does not shorten its time', async () => {
  const { run, situation } = await after([
    { do: 'crash', node: '@leader', at: faultMs },
    { do: 'slow', from: 'n1', to: 'n3', by: 5, at: faultMs + 500 },
  ])
  const elected = run.marks.findLast(
    (row) => run.trace.name[row] === 'became leader' && run.timeOf(row) < 1000 * toldMs,
  )
  expect(situation.succession?.after).toBe(run.timeOf(elected ?? -1) - 1000 * faultMs)
})

test('a clock with another rate is told, and has a band', async () => {
  const { run, told } = await after([{ do: 'clock', node: 'n1', rate: 1.5, at: faultMs }])
  expect(told).toMatch(/^The clock of n1 has begun to drift/)
  expect(faultBands(run, 1000 * toldMs).map(({ name }) => name)).toEqual(['n1: wrong clock'])
})

test('a repair that leaves a link cut is told as partial', async () => {
  const { told } = await after([
    { do: 'cut', from: 'n2', to: 'n1', at: faultMs },
    { do: 'isolate', node: 'n3', at: faultMs, for: 500 },
  ])
  expect(told).toMatch(/^Some links are repaired/)
})
