import { expect, test } from 'vitest'
import { experiments } from '../../../src/fidelity/experiments.ts'
import { benchFidelity } from '../../../src/fidelity/fidelity.ts'

test('the bench of fidelity delays every link of both runtimes', async () => {
  // At 20 ms, the overhead of a busy machine could hide a link without delay. ZAB runs at 80.
  const chosen = [
    experiments.find(({ far }) => far?.nodes === 3),
    experiments.find(({ entry, delayMs }) => entry === 'follower' && delayMs === 80),
    experiments.find(({ lab }) => lab === 'tx'),
  ].filter((one) => one !== undefined)
  const rows = await benchFidelity(chosen, { measureMs: 2_000 })
  // The delays on the path of each operation. A busy machine only adds to them.
  const leastMs = [2 * 20 + 2 * 80, 2 * 20 + 2 * 80, 6 * 80, 6 * 80, 10 * 20]
  expect(rows.map(({ operation }) => operation)).toEqual(['get', 'put', 'get', 'put', 'transfer'])
  for (const [index, { simulatedP50Ms, liveP50Ms, keptLeader }] of rows.entries()) {
    const least = leastMs[index] ?? Number.NaN
    expect(simulatedP50Ms).toBeGreaterThanOrEqual(least)
    // Node's timers may fire up to a millisecond early. Another leader may have a shorter path.
    expect(liveP50Ms).toBeGreaterThan(keptLeader ? 0.9 * least : 0)
  }
})
