import { explore } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { zabLab } from '../../src/lab/lab.ts'

// The flaws that need a second leader take seconds each, and are in `services/exploring.test.ts`.
test.each([
  ['ack-from-memory', 'durability', 4],
  ['apply-before-commit', 'durability', 4],
  ['commit-alone', 'durability', 4],
  ['enter-before-sync', 'durability', 5],
  ['counter-runs-over', 'integrity', 5],
  ['diff-with-a-gap', 'equal states', 6],
])('a search finds the flaw %s, which violates %s, in %i rounds', async (flaw, by, rounds) => {
  const { verdict, counterexample } = await explore(zabLab, { flaws: [flaw] })
  expect(verdict).toMatchObject({ is: 'violated', by })
  expect(counterexample?.rounds).toHaveLength(rounds)
})

const oneLeader = { epochs: 1, elections: 1, crashes: 0, hangUps: 0 }

test.each([{ stalls: 1, forwards: 1 }, { lostDisks: 1 }])(
  'one leader holds in every run with %j',
  async (more) => {
    const bounds = { ...oneLeader, ...more }
    const search = await explore(zabLab, { bounds, config: { commitsEarly: true } })
    expect(search).toMatchObject({ end: 'exhausted', verdict: { is: 'holds' } })
    expect(search.hidden).toEqual([])
  },
)

test('a search promises nothing to a single voter that loses its disk', async () => {
  const search = await explore(zabLab, { bounds: { ...oneLeader, nodes: 1, lostDisks: 1 } })
  expect(search).toMatchObject({ end: 'exhausted', counterexample: undefined })
})
