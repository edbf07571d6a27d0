import { labNamed } from '@lockstep/playground/areas'
import { expect, test } from 'vitest'
import { benchExperiment } from '../src/experiment.ts'

const shop = labNamed('shop')
const config = { ids: 'uuid', lock: 'none', fence: false, tx: 'none', log: 'disk' }
const withStock = (stock: string) => ({ ...shop, config: { ...shop.config, ...config, stock } })

test('the cost of an experiment is set against the time that it simulates', async () => {
  const { operations, simulatedMs, speedup } = await benchExperiment(withStock('conditional'), 1)
  expect([operations, Math.floor(simulatedMs / 1_000), speedup > 0]).toEqual([200, 10, true])
})

test('a run that does not hold has no figure', async () => {
  await expect(benchExperiment(withStock('read-then-write'), 1)).rejects.toThrow('Oversold')
})
