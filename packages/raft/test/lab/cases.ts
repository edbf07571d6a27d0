import { type LabCase, labCases } from '@lockstep/sim/testing'
import type { Mark } from '../../src/index.ts'
import { raftLab } from '../../src/lab/lab.ts'
import { isLong } from '../depth.ts'

/**
 * Marks that few runs have, so they have their own tests. A voter that answers has written its log, so it
 * starts an election as soon as the leader tells it to. A transfer only fails if the leader's disk stalls
 * and all these messages are lost, for a whole election timeout. Few runs
 * promote a learner, or cut a configuration from a log. Few disks are swapped. All nodes of a run have one
 * version.
 */
const rareMarks: readonly Mark[] = [
  'stepped down for its stalled disk',
  'found its disk stalled',
  'found the disk of another node',
  'promoted a learner',
  'fell back to an earlier configuration',
  'met another cluster',
  'waits for an upgrade',
  'met an older version',
]

const depth = isLong ? { runs: 3000, flawRuns: 3000, shrinkRuns: 5000 } : { runs: 120 }
const all = labCases(raftLab, { ...depth, rareMarks })
const isSearch = ({ name }: LabCase): boolean => name.startsWith('the flaw ')

/** The cases that search for a flaw, which take most of the time. */
export const flawCases: readonly LabCase[] = all.filter(isSearch)

/** The cases of `npm test`. A long test has all of them. */
export const quickCases: readonly LabCase[] = isLong ? all : all.filter((one) => !isSearch(one))
