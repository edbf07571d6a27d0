import { swarm, swarmScenario } from '@lockstep/sim'
import { labCases } from '@lockstep/sim/testing'
import { describe, expect, test } from 'vitest'
import { labs } from '../../../src/areas.ts'

const isLong = process.env['LOCKSTEP_LONG'] === '1'

describe.for(labs)('in $name', (lab) => {
  const cases = labCases(lab, {
    flawRuns: 3000,
    shrinkRuns: isLong ? 5000 : 30,
    isTranslated: true,
  })
  test.for(cases.filter(({ name }) => name.startsWith('the flaw ')))('$name', ({ run }) => run())
})

/**
 * The scenario of a flaw stresses one rule far more than the default swarm does. So a real bug near that rule
 * shows there first.
 */
const scenarios = labs.flatMap((lab) => {
  const stressed = lab.flaws.filter(({ where }) => where !== undefined)
  const distinct = new Map(stressed.map(({ name, where }) => [JSON.stringify(where), name]))
  return Array.from(distinct.values(), (flaw) => ({ lab, name: lab.name, flaw }))
})

test.each(scenarios)('$name holds with unbroken rules where $flaw shows', async ({ lab, flaw }) => {
  const sound = { ...swarmScenario(lab, [flaw]), flaws: [] }
  const { violation } = await swarm(lab, sound, { firstSeed: 0, runs: isLong ? 3000 : 30 })
  expect(violation).toBeUndefined()
})
