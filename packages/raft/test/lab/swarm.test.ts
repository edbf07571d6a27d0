import { run, swarm, swarmScenario, swarmVerdict } from '@lockstep/sim'
import { labCases } from '@lockstep/sim/testing'
import { describe, expect, it } from 'vitest'
import type { Mark } from '../../src/index.ts'
import { raftLab } from '../../src/lab/lab.ts'

const long = process.env['LOCKSTEP_LONG'] === '1'

/**
 * Marks that few runs have, so they have their own tests. A voter that answers has written its log, so it
 * starts an election as soon as the leader tells it to. A transfer only fails if the leader's disk stalls
 * and all these messages are lost, for a whole election timeout. Few runs add voters with empty disks,
 * promote a learner, or cut a configuration from a log. Few disks are swapped. All nodes of a run have one
 * version.
 */
const rareMarks: readonly Mark[] = [
  'stepped down for its stalled disk',
  'found a lost disk',
  'taught a lost disk',
  'found the disk of another node',
  'promoted a learner',
  'fell back to an earlier configuration',
  'met another cluster',
  'waits for an upgrade',
  'met an older version',
]

describe('the lab of Raft', () => {
  const depth = long ? { runs: 3000, flawRuns: 3000, shrinkRuns: 5000 } : { runs: 120 }
  it.each(labCases(raftLab, { ...depth, rareMarks }))('$name', (one) => one.run(), 600_000)

  it('holds when a removed node loses its disk and is added again', async () => {
    const { verdict } = await run(raftLab, { ...raftLab.scenario, seed: 1756 })
    expect(verdict).toMatchObject({ is: 'holds' })
  })

  it('holds while a minority loses its disks, strangers intrude, and nodes work slowly', async () => {
    const scenario = swarmScenario(raftLab, [], ['lose-disk', 'intrude', 'throttle'])
    const report = await swarm(raftLab, scenario, { firstSeed: 0, runs: long ? 3000 : 80 })
    expect(swarmVerdict(report)).toMatchObject({ is: 'holds' })
    expect(report.marks).toMatchObject({ 'taught a lost disk': expect.any(Number) as number })
  }, 600_000)
})
