import { run, swarmScenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { zabLab } from '../../src/lab/lab.ts'
import { treeLab } from '../../src/lab/tree/lab.ts'

test.each([['a follower gets a snapshot that is older than its own state', 101265]])(
  '%s, and every rule holds',
  async (_, seed) => {
    const { verdict } = await run(zabLab, { ...zabLab.scenario, seed })
    expect(verdict).toMatchObject({ is: 'holds' })
  },
)

test('an observer takes a snapshot that is ahead of its disk, and every rule holds', async () => {
  const scenario = swarmScenario(treeLab, [], ['lose-disk'])
  const { verdict } = await run(treeLab, {
    ...scenario,
    nodes: 4,
    config: { observers: 1 },
    seed: 128,
  })
  expect(verdict).toMatchObject({ is: 'holds' })
})
