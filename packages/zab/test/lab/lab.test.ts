import { labCases } from '@lockstep/sim/testing'
import { describe, it } from 'vitest'
import type { Mark } from '../../src/core/marks.ts'
import { zabLab } from '../../src/lab/lab.ts'

/**
 * Servers that keep their disks, and whom nobody lies to, never refuse each other. A snapshot that a
 * follower does not need is rare, and `snapshots.test.ts` forces it.
 */
const rareMarks: readonly Mark[] = [
  'refused a message',
  'refused a follower',
  'met another ensemble',
  'found a lost disk',
  'kept its history',
]

describe('the lab of ZAB', () => {
  it.each(labCases(zabLab, { rareMarks, runs: 60, shrinkRuns: 6 }))(
    '$name',
    ({ run }) => run(),
    600_000,
  )
})
