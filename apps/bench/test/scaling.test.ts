import { expect, test } from 'vitest'
import { benchScaling, workloads } from '../src/scaling.ts'

test('a workload gets a row for the simulator, and one with the bytes that the session sends', async () => {
  const rows = await benchScaling(workloads.slice(0, 1), { simulator: 8, session: 4 })
  expect(rows).toMatchObject([
    { name: 'raft', layer: 'simulator', operations: 8 },
    { name: 'raft', layer: 'session', operations: 4, tenfoldMegabytes: expect.any(Number) },
  ])
})
