import { swarm, swarmScenario } from '@lockstep/sim'
import { labCases } from '@lockstep/sim/testing'
import { describe, expect, test } from 'vitest'
import { txLab } from '../../src/lab/lab.ts'
import { rareMarks } from '../../src/lab/reports.ts'

const long = process.env['LOCKSTEP_LONG'] === '1'

describe('the lab of the transactions', () => {
  const depth = long ? { runs: 3_000, flawRuns: 3_000, shrinkRuns: 5_000 } : {}
  const survives = ['crash', 'stop', 'pause', 'partition', 'clock', 'lose-disk'] as const
  const cases = labCases(txLab, { ...depth, rareMarks, survives })
  // Only the long run shrinks the flaws.
  test.each(cases.filter(({ name }) => long || !name.startsWith('the flaw')))(
    '$name',
    ({ run }) => run(),
    600_000,
  )

  test.skipIf(long).each(txLab.flaws)('the flaw $name is found', async ({ name }) => {
    const { violation } = await swarm(txLab, swarmScenario(txLab, [name]), {
      firstSeed: 0,
      runs: 300,
    })
    expect(violation?.verdict.is).toBe('violated')
  })
})
