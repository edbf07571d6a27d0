import { fc, test } from '@fast-check/vitest'
import { explore, run, swarm } from '@lockstep/sim'
import { counterLab } from '@lockstep/testing/counter-lab'
import { expect } from 'vitest'

/** Its searches are blind, and end at once. */
const lab = { ...counterLab, exploring: { look: () => null, judge: () => undefined } }
const options = { withSwarm: true, roundsMax: 1 }
const broken = { ...options, flaws: ['answer-early'] }
const few = { numRuns: 5 }

test('the swarm finds what the searches miss, and announces it before it shrinks it', async () => {
  let [runs, runsAtNotice] = [0, Infinity]
  const counting = { ...lab, processes: (scenario) => (runs++, lab.processes(scenario)) }
  const onShrink = () => (runsAtNotice = runs)
  const { verdict, counterexample } = await explore(counting, {
    ...broken,
    stepsMax: 2_000_000,
    onShrink,
  })
  expect(verdict).toMatchObject({ is: 'violated', by: 'linearizability' })
  expect(runsAtNotice).toBeLessThan(runs)
  expect((await run(lab, counterexample?.scenario ?? lab.scenario)).verdict).toEqual(verdict)
})

test.prop([fc.nat()], few)(
  'a seed and the steps repeat it, wherever time ended it',
  async (seed) => {
    const { swarm: timed } = await explore(lab, { ...options, seed, timeoutMs: 150 })
    const again = await explore(lab, { ...options, seed, stepsMax: timed?.steps ?? 0 })
    expect(again.swarm).toEqual(timed)
  },
)

test.prop([fc.nat()], few)('it makes the runs of a plain swarm', async (seed) => {
  const { swarm: own, runs = 0 } = await explore(lab, { ...options, seed, stepsMax: 3_000 })
  const { steps, faults } = await swarm(lab, lab.scenario, { firstSeed: seed, runs })
  expect(own).toMatchObject({
    steps: steps + 100 * runs,
    happened: { crash: faults?.kinds['crash']?.injected },
  })
})

test('it crashes no node if no search may', async () => {
  const { swarm: own, end } = await explore(lab, {
    ...broken,
    bounds: { crashes: 0 },
    stepsMax: 10_000,
  })
  expect(end).not.toBe('counterexample')
  expect(own?.happened).toHaveProperty('pause')
  expect(own?.happened).not.toHaveProperty('crash')
})

test('it claims nothing for a lab without checkers', async () => {
  const { verdict } = await explore({ ...lab, judges: [] }, { ...broken, stepsMax: 1_000 })
  expect(verdict.text).toContain('The swarm decided no run')
})

test('a seed without the swarm is refused', async () => {
  await expect(explore(lab, { seed: 2 })).rejects.toMatchObject({ code: 'bad-search' })
})
