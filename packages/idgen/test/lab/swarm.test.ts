import { labCases } from '@lockstep/sim/testing'
import { describe, it } from 'vitest'
import { idLab } from '../../src/lab/lab.ts'

const long = process.env['LOCKSTEP_LONG'] === '1'

describe('the lab of the ids', () => {
  const depth = long ? { runs: 3000, flawRuns: 3000, shrinkRuns: 5000 } : { flawRuns: 100 }
  const survives = ['crash', 'stop', 'pause', 'partition', 'clock', 'lose-disk'] as const
  it.each(labCases(idLab, { ...depth, survives }))('$name', ({ run }) => run(), 600_000)
})
