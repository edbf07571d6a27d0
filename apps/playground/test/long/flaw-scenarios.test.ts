/**
 * The scenario of a flaw stresses one rule far more than the default swarm does. So a real bug near that rule
 * shows there first.
 */
import { swarm, swarmScenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { labs } from '../../src/areas.ts'

const scenarios = labs.flatMap((lab) => {
  const stressed = lab.flaws.filter(({ where }) => where !== undefined)
  const distinct = new Map(stressed.map(({ name, where }) => [JSON.stringify(where), name]))
  return Array.from(distinct.values(), (flaw) => ({ lab, name: lab.name, flaw }))
})

test.each(scenarios)('$name holds with unbroken rules where $flaw shows', async ({ lab, flaw }) => {
  const sound = { ...swarmScenario(lab, [flaw]), flaws: [] }
  const { violation } = await swarm(lab, sound, { firstSeed: 0, runs: 3000 })
  expect(violation).toBeUndefined()
})
