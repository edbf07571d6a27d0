import { labNamed } from '@lockstep/playground/areas'
import { shrink, swarm, swarmScenario } from '@lockstep/sim'
import { expect, test } from 'vitest'

/**
 * How small the first violation of a flaw becomes within 2,000 runs. A little more is allowed, because
 * every change of a protocol moves the delays of a run.
 */
test.each([
  { flaw: 'forget-vote', faults: 3, operations: 2 },
  { flaw: 'commit-older-term', faults: 11, operations: 3 },
  { flaw: 'apply-twice', faults: 1, operations: 2 },
  { flaw: 'vote-twice', faults: 1, operations: 1 },
])('a violation by $flaw shrinks to $faults faults at most', async ({ flaw, ...most }) => {
  const lab = labNamed('raft')
  const scenario = swarmScenario(lab, [flaw])
  const { violation } = await swarm(lab, scenario, { firstSeed: 0, runs: 300 })
  if (violation === undefined) throw new Error(`300 runs did not find ${flaw}`)
  const shrunk = await shrink(lab, { ...scenario, seed: violation.seed }, { runsMax: 2_000 })
  expect(shrunk?.verdict.is).toBe('violated')
  expect(shrunk?.after.faults).toBeLessThanOrEqual(most.faults)
  // An operation can take the place of a fault.
  expect(shrunk.after.faults + shrunk.after.operations).toBeLessThanOrEqual(
    most.faults + most.operations,
  )
})
