import { swarm } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { txLab } from '../../src/lab/lab.ts'

test('four modes in the same banks survive every fault', async () => {
  const scenario = { ...txLab.scenario, nodes: 4, config: { mode: 'all' } } as const
  const { violation, unknown } = await swarm(txLab, scenario, { firstSeed: 0, runs: 15 })
  expect([violation, unknown]).toEqual([undefined, undefined])
})
